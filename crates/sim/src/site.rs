//! Sites: the data centres, zones, racks or hosts in which an example has placed its nodes.

use crate::{NodeId, NodeSet};
use netsplit_text::t;

/// A named set of nodes that fail together. A node is in at most one site.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Site {
    pub name: String,
    pub nodes: NodeSet,
}

impl Site {
    /// The most sites in one run.
    pub const MAX: usize = 8;

    /// Puts a node into the site called `name`, which is added to `sites` if it is new.
    ///
    /// # Errors
    /// Fails if that would be one site too many.
    pub(crate) fn place(sites: &mut Vec<Site>, name: &str, node: NodeId) -> Result<(), String> {
        if let Some(site) = sites.iter_mut().find(|site| site.name == name) {
            site.nodes.insert(node);
        } else if sites.len() < Site::MAX {
            sites.push(Site { name: name.to_owned(), nodes: vec![node].into() });
        } else {
            return Err(t!(
                "a run can have at most {max} sites. Put this node in one of the others",
                max = Site::MAX
            ));
        }
        Ok(())
    }
}
