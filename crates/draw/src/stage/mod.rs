//! The stage. A [`Picture`](netsplit_sim::Picture) says what there is, and six steps draw it:
//!
//! 1. [`content`] adds what a lesson or the reader has asked for, and finds the sides of a partition.
//! 2. [`arrange`] decides where the cards go, with an island for each side. The result is a [`layout`].
//! 3. [`route`] finds a clear way from one card to another, and how far along it a message is.
//! 4. [`cuts`] draws the islands and the tear between them. It also reads a cut that the reader draws by hand.
//! 5. [`messages`] places the messages in flight. Like all labels, theirs claim their room from the [`space`].
//! 6. [`drawing`] turns all of that into lists of shapes, which the page and the exports render.
//!
//! The steps share the [`primitives`]. [`card`] and `figures` measure and draw the parts of a picture, so both
//! the second step and the last one use them. `regions` places the groups' headings, and a run with [`sites`] gets a
//! box for each.
//!
//! [`static_figure`] takes all the steps for an export, and is a good place to start reading. A run with too many
//! nodes for cards is drawn as a [`swarm`] instead. [`explain`] reads the shapes back when the reader points at one.

pub mod arrange;
pub mod camera;
pub mod card;
pub mod content;
pub mod cuts;
pub mod drawing;
pub mod explain;
mod figures;
pub mod gaps;
pub mod layout;
pub mod messages;
pub mod primitives;
mod regions;
pub mod route;
pub mod sites;
pub mod space;
pub mod static_figure;
pub mod swarm;
