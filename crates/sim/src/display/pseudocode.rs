//! Lets handlers report the lines of their lab's pseudocode as they run them (`docs/contributing/algorithms.md`).

use super::value::Value;
use crate::ids::{NodeId, When};

/// A line of pseudocode that a handler has run.
#[derive(Clone, Debug, PartialEq)]
pub struct ExecutedLine {
    /// The line's id in the lab's `algorithm.txt`.
    pub id: &'static str,
    /// The values for the line's placeholders.
    pub values: Vec<Value>,
}

/// The lines that one event ran, in order.
#[derive(Clone, Debug, PartialEq)]
pub struct Execution {
    /// The instant just after the event.
    pub when: When,
    pub node: NodeId,
    pub lines: Vec<ExecutedLine>,
}

/// Reports from inside a handler that it runs a line of the pseudocode: `ran!(cx, "promise", n)`. The values fill
/// `{0}`, `{1}` and so on. They are evaluated only for a [`Trace::of_pseudocode`](crate::Trace::of_pseudocode), so
/// they must have no side effects.
///
/// If the story tells the same step, the arguments of `narrate!` follow an arrow:
/// `ran!(cx, "accept" => story::ACCEPTS, v, n)`.
#[macro_export]
macro_rules! ran {
    ($cx:expr, $id:expr) => {
        $cx.report_line($id, ::std::vec::Vec::new())
    };
    ($cx:expr, $id:expr, $($value:expr),+ $(,)?) => {
        if $cx.is_pseudocode_recorded() {
            let values = ::std::vec![$($crate::Value::from($value)),+];
            $cx.report_line($id, values);
        }
    };
    ($cx:expr, $id:expr $(, $value:expr)* => $($sentence:tt)+) => {{
        $crate::ran!($cx, $id $(, $value)*);
        $crate::narrate!($cx, $($sentence)+);
    }};
}
