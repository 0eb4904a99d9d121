//! Reads a lab's `product.md`.

use crate::lab::one_of;
use crate::{Document, Problem, Setting, Text};

#[derive(Debug)]
pub struct Product {
    pub name: Text,
    pub version: Text,
    pub is_recorded: bool,
    pub defaults: Vec<Setting>,
    pub timeouts: Vec<Setting>,
    pub names: Vec<Setting>,
    pub lacks: Text,
    pub omissions: Text,
    pub caveat: Text,
}

/// Returns `None` if the file is missing.
pub(crate) fn product(document: &Document) -> Result<Option<Product>, Problem> {
    let Some(top) = document.sections.first() else { return Ok(None) };
    top.allow_keys(&["version", "checked-against", "defaults", "timeouts", "names", "lacks", "caveat"])?;
    Ok(Some(Product {
        name: top.heading.clone(),
        version: top.required("version")?,
        is_recorded: one_of(&top.required("checked-against")?, &["Servers", "Manual"])? == "Servers",
        defaults: Setting::list(top.field("defaults"))?,
        timeouts: Setting::list(top.field("timeouts"))?,
        names: Setting::list(top.field("names"))?,
        lacks: top.field_or_empty("lacks"),
        omissions: top.prose()?,
        caveat: top.field_or_empty("caveat"),
    }))
}
