//! Well-known systems and the labs that show how they work.

pub mod about;
pub mod names;

/// A fragment of a paragraph and the lab it links to, if any.
pub type Piece<'t> = (&'t str, Option<&'t str>);

/// Splits a paragraph at its links.
pub fn pieces(text: &str) -> Vec<Piece<'_>> {
    let mut out = Vec::new();
    let mut rest = text;
    while let Some((before, tail)) = rest.split_once('[') {
        let Some((words, tail)) = tail.split_once("](") else { break };
        let Some((lab, after)) = tail.split_once(')') else { break };
        out.extend([(before, None), (words, Some(lab))]);
        rest = after;
    }
    out.push((rest, None));
    out
}

#[cfg(test)]
mod tests {
    use super::about::ABOUT;
    use super::*;
    use crate::labs;

    #[test]
    fn every_link_leads_to_a_lab() {
        let links = ABOUT.iter().flat_map(|about| pieces(about)).filter_map(|(_, lab)| lab);
        for lab in links {
            assert!(labs::cards().any(|card| card.id == lab), "there is no lab `{lab}`");
        }
        // Every system must link to at least one lab.
        assert!(ABOUT.iter().all(|about| pieces(about).len() > 1));
    }
}
