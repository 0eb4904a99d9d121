//! Lab metadata that is available before the lab itself is loaded. The card is always available, the summary
//! is loaded for the home page, and the contents are loaded when the user searches. All three are derived
//! from the lab at compile time.

use netsplit_kit::lab::About;

/// The basic metadata that identifies a lab.
pub struct Card {
    /// The lab's id in links, such as `raft`.
    pub id: &'static str,
    /// Another name that links accept.
    pub standard_name: Option<&'static str>,
    /// The lab's display name.
    pub title: &'static str,
    /// The lab's family. Labs in the same family can be compared side by side.
    pub family: Option<&'static str>,
}

impl Card {
    pub(super) const fn of(about: &About) -> Self {
        Card { id: about.id, standard_name: about.standard_name, title: about.title, family: about.family }
    }

    /// Returns whether two cards belong to the same lab or the same family, so that their labs can be
    /// compared.
    pub fn is_comparable(&self, other: &Card) -> bool {
        self.id == other.id || (self.family.is_some() && self.family == other.family)
    }
}

/// The description of a lab on the home page.
pub struct Summary {
    /// The heading that the lab is listed under.
    pub group: &'static str,
    /// A teaser to make the reader curious.
    pub hook: &'static str,
}

/// The searchable contents of a lab.
pub struct Contents {
    /// Alternative search terms for the lab.
    pub also: &'static str,
    /// The titles of the lab's one-click scenarios, comparisons and challenges, in that order.
    pub titles: [Vec<Title>; 3],
    /// The par of each challenge.
    pub pars: Vec<u16>,
}

/// The id and title of a scene, comparison or challenge.
pub struct Title {
    /// The id used in links, such as `leader-dies`.
    pub id: &'static str,
    /// The display title, such as `The leader dies`.
    pub title: &'static str,
}

/// Several of a lab's strings, joined with newlines. If they were kept separate, they would be merged with
/// the lab's own copies and so be loaded with the main page.
pub(super) struct Lines<const N: usize> {
    pub bytes: [u8; N],
    pub length: usize,
}

impl<const N: usize> Lines<N> {
    /// Joins the strings of a lab's summary. With `N` = 0, only the length is computed.
    pub const fn summary(about: &About) -> Self {
        let mut lines = Lines { bytes: [0; N], length: 0 };
        lines.add(about.group);
        lines.add(about.hook);
        lines
    }

    /// Joins the strings of a lab's contents. Empty lines separate the scenes, comparisons and challenges.
    /// The last line has a character for each par.
    pub const fn contents(about: &About) -> Self {
        let mut lines = Lines { bytes: [0; N], length: 0 };
        lines.add(about.also);
        let mut n = 0;
        while n < about.scenes.len() {
            lines.add(about.scenes[n].id);
            lines.add(about.scenes[n].title);
            n += 1;
        }
        lines.add("");
        let mut n = 0;
        while n < about.comparisons.len() {
            lines.add(about.comparisons[n].id);
            lines.add(about.comparisons[n].title);
            n += 1;
        }
        lines.add("");
        let mut n = 0;
        while n < about.challenges.len() {
            lines.add(about.challenges[n].id);
            lines.add(about.challenges[n].title);
            n += 1;
        }
        lines.add("");
        let mut n = 0;
        while n < about.challenges.len() {
            assert!(about.challenges[n].par < 64, "a par must fit in one ASCII character");
            lines.put(b'0' + about.challenges[n].par as u8);
            n += 1;
        }
        lines
    }

    const fn add(&mut self, text: &str) {
        let mut n = 0;
        while n < text.len() {
            self.put(text.as_bytes()[n]);
            n += 1;
        }
        self.put(b'\n');
    }

    const fn put(&mut self, byte: u8) {
        if self.length < N {
            self.bytes[self.length] = byte;
        }
        self.length += 1;
    }
}

impl Summary {
    pub(super) fn read(lines: &'static str) -> Self {
        let (group, hook) = lines.trim_end().split_once('\n').unwrap_or_default();
        Summary { group, hook }
    }
}

impl Contents {
    pub(super) fn read(lines: &'static str) -> Self {
        let mut lines = lines.lines();
        let mut next = || lines.next().unwrap_or_default();
        let also = next();
        let mut titles = || {
            let title = || {
                let id = next();
                (!id.is_empty()).then(|| Title { id, title: next() })
            };
            std::iter::from_fn(title).collect()
        };
        let titles = [titles(), titles(), titles()];
        Contents { also, titles, pars: next().bytes().map(|digit| u16::from(digit - b'0')).collect() }
    }
}
