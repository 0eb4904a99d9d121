//! A real product that a lab can stand in for.

use super::WrittenSettings;

/// What a lab's `product.md` says.
#[derive(Debug, PartialEq)]
pub struct Product {
    pub name: &'static str,
    /// The version that the lab follows, such as `3.5`.
    pub version: &'static str,
    /// Whether tests compare the lab with recordings of real servers. Otherwise it follows the product's manual.
    pub is_recorded: bool,
    /// The product's defaults, which take the place of the lab's.
    pub defaults: WrittenSettings,
    /// The product's timeouts, which the table of failures uses. The stage keeps the lab's short ones.
    pub timeouts: WrittenSettings,
    /// The product's own names for the lab's parameters.
    pub names: WrittenSettings,
    /// The lab's parameters and choices that the product doesn't have, such as `siblings` or `reads=lease`.
    pub lacks: &'static [&'static str],
    /// What the lab leaves out or simplifies in every run.
    pub omissions: &'static str,
    /// What a reader of the table of failures must know, if anything.
    pub caveat: &'static str,
}

impl Product {
    /// The key of the parameter that chooses a lab's product.
    pub const KEY: &str = "like";

    /// Returns the name and the version, such as `etcd 3.5`.
    pub fn title(&self) -> String {
        format!("{} {}", self.name, self.version)
    }

    /// Returns the product's name for a parameter, if it has one.
    pub fn name_for(&self, key: &str) -> Option<&'static str> {
        self.names.iter().find(|(other, _)| *other == key).map(|(_, name)| *name)
    }
}
