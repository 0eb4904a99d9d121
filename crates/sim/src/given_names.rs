//! The names that an example has given, for text that is written far from any world, such as a message's label.
//!
//! Like the language, they belong to the thread: a world puts its names in scope while it runs a protocol's code.
//! And like a translated string, such a name is only for display. Keep it out of a node's state and its messages.

use crate::{GivenState, NodeId, StateField, Value};
use netsplit_text::t;
use std::cell::RefCell;
use std::fmt::Display;
use std::rc::Rc;

#[derive(Clone, Debug, Default)]
pub(crate) struct GivenNames {
    /// Indexed by id. A node without a given name has an empty one, or none.
    pub nodes: Rc<[String]>,
    /// Holds the names of events and items.
    pub state: Option<Rc<GivenState>>,
    /// See [`format_amount`].
    pub has_plain_amounts: bool,
}

impl GivenNames {
    pub fn node(&self, node: NodeId) -> Option<&str> {
        self.nodes.get(node.index()).map(String::as_str).filter(|name| !name.is_empty())
    }

    pub fn event(&self, node: NodeId, number: u32) -> Option<&str> {
        let names = self.state.as_ref()?.get(node, StateField::EVENTS.key);
        names.items().get(number.checked_sub(1)? as usize)?.as_text()
    }

    pub fn items(&self) -> Vec<&str> {
        let mut all = Vec::new();
        let Some(state) = &self.state else { return all };
        for node in (0..self.nodes.len()).map(NodeId::from) {
            let names = state.get(node, StateField::ITEMS_KEY);
            all.extend(names.items().iter().chain([names]).filter_map(Value::as_text));
        }
        all
    }

    fn item(&self, node: NodeId, index: usize) -> Option<&str> {
        let names = self.state.as_ref()?.get(node, StateField::ITEMS_KEY);
        names.items().get(index).unwrap_or(names).as_text()
    }
}

thread_local! {
    static IN_SCOPE: RefCell<Option<GivenNames>> = const { RefCell::new(None) };
}

/// Keeps a world's names in scope until it is dropped. It holds those that were in scope before.
pub(crate) struct NameScope(Option<GivenNames>);

impl NameScope {
    pub fn of(names: &GivenNames) -> Self {
        NameScope(IN_SCOPE.replace(Some(names.clone())))
    }
}

impl Drop for NameScope {
    fn drop(&mut self) {
        IN_SCOPE.set(self.0.take());
    }
}

impl NodeId {
    /// Returns the name that an example has given this node, for display only. Where possible, use
    /// [`Value::Node`](crate::Value::Node) or [`PictureContext::title`](crate::PictureContext::title) instead.
    pub fn given_name(self) -> Option<String> {
        IN_SCOPE.with_borrow(|names| names.as_ref()?.node(self).map(str::to_owned))
    }

    /// Returns the name that an example has given one of this node's events, which are numbered from 1.
    pub fn given_event_name(self, number: u32) -> Option<String> {
        IN_SCOPE.with_borrow(|names| names.as_ref()?.event(self, number).map(str::to_owned))
    }

    /// Returns the name that an example has given one of the rows or items that this node stores, or else `usual`.
    pub fn item_name_or(self, index: usize, usual: &str) -> String {
        let given = IN_SCOPE.with_borrow(|names| names.as_ref()?.item(self, index).map(str::to_owned));
        given.unwrap_or_else(|| usual.to_owned())
    }

    /// Returns the node's [given name](NodeId::given_name), or else `usual`.
    pub fn given_name_or(self, usual: impl Into<String>) -> String {
        self.given_name().unwrap_or_else(|| usual.into())
    }
}

/// Like [`NodeId::item_name_or`], for a lab that stores only one item.
pub fn sole_item_name_or(usual: &str) -> String {
    let given = IN_SCOPE.with_borrow(|names| {
        let names = names.as_ref()?;
        (0..names.nodes.len()).find_map(|node| names.item(NodeId::from(node), 0)).map(str::to_owned)
    });
    given.unwrap_or_else(|| usual.to_owned())
}

/// Names a process's event by its number, as in `A3`. A dot keeps `P1.3` apart from `P13`.
pub fn event_name(process: &str, number: u32) -> String {
    let dot = if process.ends_with(|last: char| last.is_ascii_digit()) { "." } else { "" };
    format!("{process}{dot}{number}")
}

/// Whether amounts are bare numbers, because the lab has a switch called `euros` and it is off.
pub fn has_plain_amounts() -> bool {
    IN_SCOPE.with_borrow(|names| names.as_ref().is_some_and(|names| names.has_plain_amounts))
}

/// Formats an amount for display, as `€5` or as a [bare number](has_plain_amounts).
pub fn format_amount(amount: impl Display) -> String {
    if has_plain_amounts() { amount.to_string() } else { t!("€{amount}", amount) }
}

/// Returns an amount for a sentence of the story, [formatted](format_amount) but still a number.
pub fn amount_value(amount: impl Copy + Display + Into<Value>) -> Value {
    let value: Value = amount.into();
    value.shown_as(format_amount(amount))
}

/// Picks the wording of a lab's story about money, or a neutral one if [amounts are plain](has_plain_amounts).
pub fn story_or_plain<T>(story: T, plain: T) -> T {
    if has_plain_amounts() { plain } else { story }
}
