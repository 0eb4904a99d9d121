//! A lab that stands in for a real product.

use super::{Lab, Settings};
use netsplit_kit::lab::Product;
use netsplit_sim::Param;

impl Lab {
    /// Returns the product that a run with these settings follows. A lab without `like` always follows its product.
    pub fn product(&self, settings: &Settings) -> Option<&'static Product> {
        let product = self.about.product?;
        let has_choice = self.params().any(|param| param.key == Product::KEY);
        let is_chosen = settings.get(Product::KEY).is_some_and(|choice| choice > 0);
        (is_chosen || !has_choice).then_some(product)
    }

    /// Whether a parameter belongs to a run with these settings. One that its product lacks does only if it is set.
    pub fn offers(&self, key: &str, settings: &Settings) -> bool {
        settings.get(key).is_some()
            || self.product(settings).is_none_or(|product| !product.lacks.contains(&key))
    }

    /// Returns the value that a parameter has unless it is set: the product's default, or else the lab's.
    pub fn default_of(&self, param: &Param, settings: &Settings) -> i64 {
        let defaults = self.product(settings).map_or_default(|product| product.defaults);
        let written = defaults.iter().find(|(key, _)| *key == param.key);
        written.and_then(|(_, text)| param.parse(text).ok()).unwrap_or(param.default)
    }

    /// Returns the value that a parameter has at the start of a run with these settings.
    pub fn value_of(&self, param: &Param, settings: &Settings) -> i64 {
        settings.get(param.key).unwrap_or_else(|| self.default_of(param, settings))
    }
}
