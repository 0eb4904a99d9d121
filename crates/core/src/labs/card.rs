//! What is known of a lab before it is loaded: a card from the start, its summary once the first page is drawn, and its contents
//! once somebody looks for something. All are made from the lab while the program is compiled.

use netsplit_kit::lab::About;

/// A lab by its name.
pub struct Card {
    /// Its name in links: `raft`.
    pub id: &'static str,
    /// Its name on the page.
    pub title: &'static str,
    /// The labs with which it can be compared side by side: those of the same family.
    pub family: Option<&'static str>,
}

impl Card {
    pub(super) const fn of(about: &About) -> Self {
        Card { id: about.id, title: about.title, family: about.family }
    }

    /// Whether two labs can be compared: one with itself, or two of a family.
    pub fn is_comparable(&self, other: &Card) -> bool {
        self.id == other.id || (self.family.is_some() && self.family == other.family)
    }
}

/// What the first page says of a lab.
pub struct Summary {
    /// The heading over it.
    pub group: &'static str,
    /// What makes somebody curious.
    pub hook: &'static str,
}

/// What can be opened in a lab.
pub struct Contents {
    /// Other words by which people look for it.
    pub also: &'static str,
    /// Its one-click scenarios, comparisons and challenges.
    pub titles: [Vec<Title>; 3],
}

/// Something of a lab that can be opened.
pub struct Title {
    /// Its name in links: `leader-dies`.
    pub id: &'static str,
    /// Its name on the page: `The leader dies`.
    pub title: &'static str,
}

/// Texts of a lab as one, each with a line of its own. (As texts of their own, those that the lab has too would be one with them,
/// and be loaded with the page.)
pub(super) struct Lines<const N: usize> {
    pub bytes: [u8; N],
    pub length: usize,
}

impl<const N: usize> Lines<N> {
    /// Those of its summary; with `N` = 0 they are only measured.
    pub const fn summary(about: &About) -> Self {
        let mut lines = Lines { bytes: [0; N], length: 0 };
        lines.add(about.group);
        lines.add(about.hook);
        lines
    }

    /// Those of its contents, with an empty one after the scenes, and after the comparisons.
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
        Contents { also, titles: [titles(), titles(), titles()] }
    }
}
