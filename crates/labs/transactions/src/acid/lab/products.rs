//! What real databases actually provide when asked for each of the SQL standard's isolation levels.
//!
//! Sources: the products' manuals, and Martin Kleppmann's test suite *Hermitage*.

use crate::acid::Level::{self, ReadCommitted, ReadUncommitted, RepeatableRead, Serializable, Snapshot};
use netsplit_sim::{Panel, Value};
use netsplit_text::{msg, t, tr};

struct Product {
    name: &'static str,
    default: Level,
    /// For each level that a client can request: what the product provides, and the level in this lab whose
    /// anomalies match it most closely.
    levels: &'static [(Level, &'static str, Option<Level>)],
}

const STATEMENT_SNAPSHOTS: &str = msg!("A new snapshot for each statement. Lost updates are possible.");
const SNAPSHOT_ISOLATION: &str = msg!("Snapshot isolation. Write skew is possible.");

const PRODUCTS: [Product; 3] = [
    Product {
        name: "PostgreSQL",
        default: ReadCommitted,
        levels: &[
            (ReadUncommitted, msg!("The same as read committed."), Some(ReadCommitted)),
            (ReadCommitted, STATEMENT_SNAPSHOTS, Some(ReadCommitted)),
            (RepeatableRead, SNAPSHOT_ISOLATION, Some(Snapshot)),
            (
                Serializable,
                msg!(
                    "Serializable snapshot isolation (SSI). Reads don't block, but transactions can be aborted."
                ),
                Some(Serializable),
            ),
        ],
    },
    Product {
        name: "MySQL (InnoDB)",
        default: RepeatableRead,
        levels: &[
            (ReadUncommitted, msg!("Dirty reads are possible."), Some(ReadUncommitted)),
            (ReadCommitted, STATEMENT_SNAPSHOTS, Some(ReadCommitted)),
            (
                RepeatableRead,
                msg!(
                    "Reads use one snapshot, but writes use the latest data. Lost updates and write skew are possible."
                ),
                None,
            ),
            (Serializable, msg!("Two-phase locking. Reads can block."), Some(Serializable)),
        ],
    },
    Product {
        name: "Oracle",
        default: ReadCommitted,
        levels: &[
            (ReadCommitted, STATEMENT_SNAPSHOTS, Some(ReadCommitted)),
            (Serializable, SNAPSHOT_ISOLATION, Some(Snapshot)),
        ],
    },
];

pub fn panel() -> Panel {
    let mut rows = Vec::new();
    for product in &PRODUCTS {
        for (asked, provided, closest) in product.levels {
            let level = asked.label().text();
            let asked =
                if *asked == product.default { t!("{level} (default)", level) } else { level.to_owned() };
            let closest = closest.map_or(Value::None, |level| Value::Text(level.label().text().to_owned()));
            rows.push(vec![
                Value::Text(product.name.to_owned()),
                Value::Text(asked),
                tr(provided).into(),
                closest,
            ]);
        }
    }
    let head = vec![msg!("Database"), msg!("You ask for"), msg!("You get"), msg!("Closest level here")];
    Panel::Table { title: msg!("Real databases"), head, rows }
}
