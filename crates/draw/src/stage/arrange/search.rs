//! Tries the ways to lay out a picture, from the most detailed down, and keeps the best one that fits.

use super::composition::{Shape, has_grid};
use super::flow::Flow;
use super::islands::Splitter;
use super::tree::{Options, Selection, Tree, Variant};
use super::{FigureRole, FigureSize, LayoutRequest, Viewport};
use crate::breakpoints::{COLUMN_MAX, PHONE_MAX};
use crate::stage::card::CardSize;
use crate::stage::layout::tear::Tear;
use crate::stage::layout::{Detail, Layout, Spot};
use crate::stage::primitives::geometry::{Insets, Point, Rect};
use crate::stage::primitives::measures::HAIR;
use netsplit_sim::{Block, CardId};

/// The margin on the left and the right of a phone's stage and of a wide one, in CSS pixels.
const MARGIN_PHONE: f64 = 8.0;
const MARGIN_WIDE: f64 = 20.0;
/// The width that pictures for a phone are designed for. A narrower stage, such as an embed between the margins
/// of its page, gives up its own margin and then narrows the cards further.
const PHONE_ROOM: f64 = 374.0;
/// The largest scale on a screen and on a projector.
const SCREEN_SCALE_MAX: f64 = 1.4;
const PROJECTOR_SCALE_MAX: f64 = 2.2;
/// The scale at which the smallest text is 20 px high, as words on a projector need.
pub const PROJECTOR_SCALE: f64 = 20.0 / 12.0;
/// The scale at which the text in a cell is 16 px high, which is the least on a projector.
const PROJECTOR_CELL_SCALE: f64 = 16.0 / 12.0;
/// How much larger than its minimum a picture should be, so that messages have room between the cards.
const AIR: f64 = 1.16;
/// The same for a composition, which keeps some of that room by itself.
const COMPOSED_AIR: f64 = 1.05;
/// How much a composition is liked on a stage of its own shape, and on one of another shape.
const COMPOSED_LIKING: f64 = 9.0;
const OTHER_SHAPE_LIKING: f64 = 3.0;
/// A stage is wide if its width is at least this many times its height.
const WIDE_RATIO: f64 = 1.25;
/// The stage of a phone held sideways is narrower than this, in px.
const SIDEWAYS_MAX: f64 = 600.0;
/// Scales are multiples of one over this.
const SCALE_STEPS: f64 = 20.0;
/// The scales for which islands are put together.
const ISLAND_SCALES: [f64; 7] = [2.4, 1.95, PROJECTOR_SCALE, 1.5, PROJECTOR_CELL_SCALE, AIR, 1.0];
/// Up to this many sides of a partition always move apart.
const FEW_ISLANDS: usize = 4;
/// A picture shrinks only on a stage that is narrower or lower than this, in px.
const SMALL_STAGE: (f64, f64) = (340.0, 300.0);
/// A stage that is at least this wide and high, in px, is a desktop's.
const LARGE_STAGE: (f64, f64) = (800.0, 420.0);
/// The scales to try when a stage is too small for any arrangement.
const SHRUNK_SCALES: [f64; 5] = [0.9, 0.8, 0.7, 0.6, 0.5];
/// The scales to try when an example's own words leave no room for the subject.
const STEPPED_DOWN_SCALES: [f64; 3] = [1.0, 0.9, 0.82];
/// Only a picture that would be cut off shrinks further than this.
const LEGIBLE_SCALE: f64 = 0.7;
/// The factors by which cards can be narrowed or widened. Only a phone's compact cards are narrowed by the last.
const NARROW: [f64; 4] = [1.0, 0.85, 0.79, 0.7];
const WIDE: [f64; 3] = [1.3, 1.2, 1.1];
/// Cards of one line can be much narrower, and much wider if they hold a log.
const NARROW_LINES: [f64; 3] = [1.0, 0.85, 0.7];
const WIDE_LINES: [f64; 8] = [3.0, 2.6, 2.2, 1.9, 1.6, 1.3, 1.2, 1.1];
/// Cards are widened only while the picture could still be this much wider.
const AIR_WHEN_WIDENED: f64 = 1.12;
/// The height of the strip for the sides' headings on a wide stage, and on a phone, where they take two lines, in px.
const STRIP_WIDE: f64 = 28.0;
const STRIP_PHONE: f64 = 40.0;

/// The height for which a figure's arrangement is chosen, in outline, with cards, and with cards on a phone, in CSS
/// pixels. An arrangement that fits a low stage fits any higher one.
const FIGURE_HEIGHTS: [f64; 3] = [260.0, 310.0, 508.0];
/// With more given logs than this on a stage that is narrower than this, in CSS pixels, cards show only their ends.
const WHOLE_LOGS_MAX: usize = 5;
const WHOLE_LOGS_STAGE_MIN: f64 = 900.0;

/// What a picture shows: a level of detail, and whether it has its charts.
type Level = (Detail, bool);

/// What is given up, one after another, when room is short. A chart is a picture's subject, so it stays for as long
/// as the cards have names. Once it has to go, the cards' own subject comes back.
const LEVELS: [Level; 9] = [
    (Detail::Full, true),
    (Detail::Compact, true),
    (Detail::Line, true),
    (Detail::Header, true),
    (Detail::Compact, false),
    (Detail::Line, false),
    (Detail::Header, false),
    (Detail::Dot, false),
    (Detail::Speck, false),
];
const OUTLINES: [Level; 6] =
    [(Detail::Outline, true), (Detail::Outline, false), LEVELS[3], LEVELS[6], LEVELS[7], LEVELS[8]];

/// One way to lay out the picture.
struct Candidate {
    tree: Tree,
    options: Options,
    /// The index of the lab's arrangement that it is made from.
    arrangement: usize,
    /// The largest scale at which it fits.
    fit: f64,
    /// How much it is liked, apart from its scale.
    liking: f64,
}

/// A search, either for the layout without a partition, or for the islands that this `home` is divided into.
struct Search<'a> {
    request: &'a LayoutRequest,
    home: Option<(&'a Layout, usize)>,
    /// The height that is kept free for the headings of sides that can't move apart, in px.
    strip: f64,
    /// Whether only the lab's compositions for the stage's shape are tried.
    is_composed: bool,
}

impl LayoutRequest {
    pub fn arrange(&self) -> Layout {
        self.finish(&self.fill_or_step_down())
    }

    /// Like [`Self::arrange`], but shrinks a picture that would be cut off or lose its time lines, as on a phone
    /// held sideways.
    pub fn arrange_or_shrink(&self) -> Layout {
        self.finish(&self.fill_or_shrink())
    }

    /// Applies the author's moves, and scales the layout to the middle of its stage.
    fn finish(&self, layout: &Layout) -> Layout {
        let mut layout = layout.moved(&self.offsets);
        if let Some((width, height)) = self.scaled_to.filter(|(width, height)| width * height > 0.0) {
            let own = Point::new(self.viewport.size.0, self.viewport.size.1);
            let factor = (width / own.x).min(height / own.y);
            layout.scale *= factor;
            layout.origin = (Point::new(width, height) - own * factor) * 0.5;
        }
        layout
    }

    fn fill_viewport(&self) -> Layout {
        if !self.uses_low_grid && self.needs_low_grid() {
            return Self { uses_low_grid: true, ..self.clone() }.fill_viewport();
        }
        if self.is_fixed {
            return self.arrange_below_strip();
        }
        let whole = LayoutRequest { islands: Vec::new(), ..self.clone() };
        let (home, arrangement) = Search::new(&whole).run();
        let is_shown = |cards: &&Vec<_>| cards.iter().any(|card| home.spot(*card).is_some());
        if self.islands.iter().filter(is_shown).count() < 2 {
            return home;
        }
        if let Some(tear) = self.tear(&home) {
            return Layout { tear: Some(tear), ..home };
        }
        let divided = self.best_islands(&home, arrangement);
        let is_cut_off = divided.islands.iter().any(|it| !it.area.inflated(-HAIR).inside(divided.size));
        let loses_names = divided.detail == Detail::Speck && home.detail != Detail::Speck;
        // The cards then stay together, and are marked by side.
        if self.islands.len() > FEW_ISLANDS && (is_cut_off || loses_names) {
            return Self { is_fixed: true, ..whole }.arrange_below_strip();
        }
        divided
    }

    /// Divides the picture into islands, which keep their groups if there is room.
    fn best_islands(&self, home: &Layout, arrangement: usize) -> Layout {
        let grouped = self.divide(home, arrangement);
        let is_legible = !self.is_presenting || grouped.scale >= PROJECTOR_CELL_SCALE;
        if grouped.detail == Detail::Full && is_legible {
            return grouped;
        }
        let bare = Self { keeps_groups: false, ..self.clone() };
        let mut best = if self.keeps_groups { bare.divide(home, arrangement) } else { grouped.clone() };
        if !best.detail.shows_subject() && home.detail.shows_subject() {
            // The margins go before the subject does, and so do the cards that the lab's later arrangements leave out.
            let tight = Self { viewport: Viewport { insets: Insets::both(HAIR), ..self.viewport }, ..bare };
            let is_better = |it: &Layout| it.detail.shows_subject() && it.figures.len() >= best.figures.len();
            let mut later = (arrangement..self.arrangements.len()).map(|nth| tight.divide(home, nth));
            best = later.find(is_better).unwrap_or(best);
        }
        // On a large stage, the groups are worth the cards' secondary rows, but not a projector's large text. On a phone,
        // they are worth anything but the subject.
        let (width, height) = self.viewport.size;
        let is_large = width >= LARGE_STAGE.0 && height >= LARGE_STAGE.1;
        let is_affordable = grouped.detail <= best.detail
            || is_large && grouped.detail == Detail::Compact
            || self.is_on_phone()
                && grouped.detail.shows_subject()
                && grouped.least_height >= best.least_height;
        let loses_nothing =
            grouped.figures.len() >= best.figures.len() && (is_legible || grouped.scale >= best.scale);
        if is_affordable && loses_nothing { grouped } else { best }
    }

    /// Divides the arrangement with this index into islands.
    fn divide(&self, home: &Layout, arrangement: usize) -> Layout {
        Search { home: Some((home, arrangement)), ..Search::new(self) }.run().0
    }

    /// Returns the straight tear that draws the partition without moving a card, if the picture is a ring or stairs.
    fn tear(&self, home: &Layout) -> Option<Tear> {
        let [first, second] = &self.islands[..] else { return None };
        let rooms = |cards: &[CardId]| cards.iter().filter_map(|card| Some(home.spot(*card)?.room)).collect();
        let sides: [Vec<Rect>; 2] = [rooms(first), rooms(second)];
        // A chart or a card that is on neither side would seem to be on one.
        let figures = || home.figures.iter().map(|(figure, _)| self.figures[usize::from(*figure)]);
        let has_chart = figures().any(|it| !it.can_tear && it.role != FigureRole::Dropped);
        let has_bystander = sides[0].len() + sides[1].len() < home.shown().count();
        if !figures().any(|it| it.can_tear) || has_chart || has_bystander {
            return None;
        }
        Tear::new(&sides, self.room().scaled(1.0 / home.scale))
    }

    fn fill_at_scale(&self, scale: f64) -> Layout {
        let (width, height) = self.viewport.size;
        let viewport = Viewport { size: (width / scale, height / scale), ..self.viewport };
        let layout = Self { viewport, ..self.clone() }.fill_viewport();
        Layout { scale: layout.scale * scale, ..layout }
    }

    /// An example's long words or sites mustn't cost a picture its subject or its figures. The cards give up their extra
    /// width first, and then the whole picture gets a little smaller.
    fn fill_or_step_down(&self) -> Layout {
        let mut best = self.fill_viewport();
        if !self.has_additions || self.is_outline {
            return best;
        }
        let is_chart = |figure: &FigureSize| figure.is_chart && !figure.is_caption;
        let has_charts = self.figures.iter().any(is_chart);
        let rank = |it: &Layout| {
            let shows_chart = it.figures.iter().any(|(nth, _)| is_chart(&self.figures[usize::from(*nth)]));
            [it.detail.shows_figures(), shows_chart || !has_charts, it.detail.shows_subject()]
        };
        let narrow =
            Self { cards: self.cards.iter().map(CardSize::without_extra_width).collect(), ..self.clone() };
        for scale in STEPPED_DOWN_SCALES {
            if rank(&best) == [true; 3] {
                break;
            }
            let smaller = narrow.fill_at_scale(scale);
            if rank(&smaller) > rank(&best) {
                best = smaller;
            }
        }
        best
    }

    fn fill_or_shrink(&self) -> Layout {
        let is_whole = |it: &Layout| {
            // A ring's ellipse is visible only if a figure follows it.
            let is_ring_drawn = it.figures.iter().any(|(_, area)| *area == it.ellipse);
            let is_ring_whole = !is_ring_drawn || it.ellipse.inside(it.size);
            is_ring_whole && it.shown().all(|(_, spot)| spot.body.inside(it.size))
        };
        let is_complete =
            |it: &Layout| is_whole(it) && (it.lane_figure.is_none() || it.detail.shows_figures());
        let usual = self.fill_or_step_down();
        let (width, height) = self.viewport.size;
        let is_small = width < SMALL_STAGE.0 || height < SMALL_STAGE.1;
        if !is_small || is_complete(&usual) || height <= 0.0 {
            return usual;
        }
        let shrunk = |scale| self.fill_at_scale(scale);
        let better = if is_whole(&usual) {
            SHRUNK_SCALES.into_iter().filter(|scale| *scale >= LEGIBLE_SCALE).map(shrunk).find(is_complete)
        } else {
            SHRUNK_SCALES.into_iter().map(shrunk).find(is_whole)
        };
        better.unwrap_or(usual)
    }

    /// Lays out a picture whose cards can't move. The strip for the sides' headings is always there, so that a
    /// partition moves nothing, unless it would cost detail.
    fn arrange_below_strip(&self) -> Layout {
        let strip = if self.viewport.size.0 < COLUMN_MAX { STRIP_PHONE } else { STRIP_WIDE };
        let (roomy, _) = Search { strip, ..Search::new(self) }.run();
        if roomy.detail == Detail::Full {
            return roomy;
        }
        let (bare, _) = Search::new(self).run();
        let is_cheap =
            roomy.detail == bare.detail || roomy.detail.shows_subject() && bare.detail != Detail::Full;
        let keeps_figures = roomy.figures.len() == bare.figures.len();
        if is_cheap && keeps_figures || self.is_partitioned && roomy.detail.shows_figures() {
            roomy
        } else {
            bare
        }
    }

    /// Whether the lab has a grid for a low stage, and this is one. A phone held sideways always takes that grid, and an
    /// embed in a column of text only if that keeps its cards from becoming lines.
    fn needs_low_grid(&self) -> bool {
        let (width, height) = self.viewport.size;
        let is_low = (PHONE_MAX..COLUMN_MAX).contains(&width) && width >= WIDE_RATIO * height;
        let has_lines = |uses_low_grid| {
            Search::new(&Self { uses_low_grid, ..self.clone() }).run().0.detail == Detail::Line
        };
        is_low
            && !self.is_outline
            && has_grid(self.composition, Shape::Low)
            && (width < SIDEWAYS_MAX || has_lines(false) && !has_lines(true))
    }

    /// Returns the part of the stage that the picture can use, in CSS pixels.
    fn room(&self) -> Rect {
        let (width, height) = self.viewport.size;
        let Insets { top, bottom } = self.viewport.insets;
        // Discs need less width than cards, so a figure in outline can keep its margin.
        let least = if self.is_figure && self.is_outline { MARGIN_PHONE } else { 2.0 };
        let on_phone = ((width - PHONE_ROOM) / 2.0).clamp(least, MARGIN_PHONE);
        let margin = if width < COLUMN_MAX { on_phone } else { MARGIN_WIDE };
        Rect::new(margin, top, width - 2.0 * margin, height - top - bottom)
    }
}

impl<'a> Search<'a> {
    fn new(request: &'a LayoutRequest) -> Self {
        Search { request, home: None, strip: 0.0, is_composed: false }
    }

    /// Returns the layout, and the index of the arrangement that it is made from.
    fn run(&self) -> (Layout, usize) {
        let request = self.request;
        let mut layout = Layout {
            size: request.viewport.size,
            scale: 1.0,
            spots: vec![Spot::default(); request.cards.len()],
            lane_figure: request.lane_figure,
            ..Layout::default()
        };
        let Some(best) = self.best_for_figure().or_else(|| self.best()) else { return (layout, 0) };
        let least = if request.viewport.big { PROJECTOR_SCALE.min(best.fit).max(1.0) } else { 1.0 };
        let air = if matches!(best.tree, Tree::Grid(_)) { COMPOSED_AIR } else { AIR };
        let scale =
            (libm::floor(best.fit / air * SCALE_STEPS) / SCALE_STEPS).max(least).min(self.scale_max());
        layout.size = (layout.size.0 / scale, layout.size.1 / scale);
        layout.scale = scale;
        layout.detail = best.options.detail;
        layout.least_height = self.flow(best.options).least_height();
        layout.flow = match request.arrangements[best.arrangement] {
            Block::Line(axis, ..) => request.has_curved_links.then_some(axis),
            _ => None,
        };

        let mut room = request.room().scaled(1.0 / scale);
        layout.strip = request.is_fixed.then_some(Rect { height: self.strip, ..room });
        room.at.y += self.strip;
        room.height -= self.strip;
        self.flow(self.widened(&best, scale)).fill(&best.tree, room, &mut layout);
        for (figure, size) in (0..).zip(&request.figures) {
            let was_shown = self.home.is_some_and(|(home, _)| home.figure(usize::from(figure)).is_some());
            if size.role == FigureRole::BetweenCards && was_shown {
                layout.figures.push((figure, Rect::around(room.middle(), 0.0, 0.0)));
            }
        }
        (layout, best.arrangement)
    }

    fn flow(&self, options: Options) -> Flow<'_> {
        Flow {
            request: self.request,
            options,
            home: self.home.map(|(home, _)| home),
            slack: Point::default(),
        }
    }

    /// Gives spare width to the cards. A grid does that by itself, except for lines.
    fn widened(&self, best: &Candidate, scale: f64) -> Options {
        let is_line = best.options.detail == Detail::Line;
        if matches!(best.tree, Tree::Grid(_)) && !is_line {
            return best.options;
        }
        let has_room = |options: &Options| {
            let extent = self.flow(*options).extent(&best.tree).min;
            let room = self.request.room().scaled(1.0 / scale);
            let is_airy = is_line || extent.y * AIR_WHEN_WIDENED <= room.height - self.strip;
            let air = if self.home.is_some() && !is_line { AIR * AIR_WHEN_WIDENED } else { AIR_WHEN_WIDENED };
            is_airy && extent.x * air <= room.width && extent.y <= room.height
        };
        let factors = if is_line { &WIDE_LINES[..] } else { &WIDE[..] };
        factors
            .iter()
            .map(|widen| Options { widen: *widen, ..best.options })
            .find(has_room)
            .unwrap_or(best.options)
    }

    fn scale_max(&self) -> f64 {
        match () {
            () if self.request.viewport.big => PROJECTOR_SCALE_MAX,
            // Larger text would leave room for fewer entries.
            () if self.first_level() > 0 => 1.0,
            // A phone's gaps are narrow, so its spare room goes to them.
            () if self.request.is_on_phone() => 1.0,
            () => SCREEN_SCALE_MAX,
        }
    }

    /// Returns the arrangement that a figure has at a fixed height, unless it would lose its subject at this one.
    fn best_for_figure(&self) -> Option<Candidate> {
        let request = self.request;
        if !request.is_figure || request.is_presenting || self.home.is_some() {
            return None;
        }
        let is_on_phone = request.viewport.size.0 < PHONE_MAX;
        let mut usual = request.clone();
        usual.viewport.size.1 =
            FIGURE_HEIGHTS[if request.is_outline { 0 } else { 1 + usize::from(is_on_phone) }];
        let model = Search { request: &usual, ..*self }.best()?;
        let levels = if request.is_outline { &OUTLINES[..1] } else { &LEVELS[self.first_level()..3] };
        let is_same = |it: &Candidate| it.fit >= 1.0 && it.tree == model.tree;
        let same = |level: Level, is_low: bool| self.candidates(level, is_low).into_iter().find(is_same);
        levels.iter().find_map(|level| same(*level, false).or_else(|| same(*level, true)))
    }

    /// Returns the index of the most detailed of the [`LEVELS`] to try. Only lines have room for many whole logs.
    fn first_level(&self) -> usize {
        let request = self.request;
        let logs = request.cards.iter().filter(|card| card.has_log()).count();
        let is_tight = logs > WHOLE_LOGS_MAX && request.viewport.size.0 < WHOLE_LOGS_STAGE_MIN;
        if request.is_state_given && is_tight && !request.is_outline { 2 } else { 0 }
    }

    fn best(&self) -> Option<Candidate> {
        let [full, compact, line, header, .., dot, speck] = LEVELS;
        let mut outlines = OUTLINES;
        // A chart says more about a lab than discs do.
        if self.request.figures.iter().any(|it| it.is_chart && !it.is_caption) {
            outlines.swap(1, 2);
        }
        let levels = if self.request.is_outline { &outlines[..] } else { &LEVELS[self.first_level()..] };
        // A composition gives up the cards' secondary rows before it gives way to another arrangement.
        let composed = Search { is_composed: true, ..*self };
        let mut roomy = levels.iter().take_while(|(detail, _)| !detail.is_cramped());
        let wants_large_text = self.request.is_presenting && !self.request.is_outline;
        let least = if wants_large_text { PROJECTOR_SCALE } else { 1.0 };
        if !self.is_composed && self.home.is_none() && roomy.any(|it| composed.best_of(*it, least).is_some())
        {
            return composed.best();
        }
        let usual = self.first_that_fits(levels, 1.0).or_else(|| self.best_of(speck, 0.0))?;
        if !wants_large_text {
            return Some(usual);
        }
        // A projector trades detail for large text, but never the subject or a figure.
        let large = if usual.options.detail.shows_subject() {
            self.first_that_fits(&[full, compact], PROJECTOR_SCALE)
                .or_else(|| self.first_that_fits(&[line, compact], PROJECTOR_CELL_SCALE))
        } else if self.request.figures.is_empty() {
            self.first_that_fits(&[header, dot, speck], PROJECTOR_SCALE)
        } else {
            None
        };
        large.or(Some(usual))
    }

    fn first_that_fits(&self, levels: &[Level], scale: f64) -> Option<Candidate> {
        levels.iter().find_map(|level| self.best_of(*level, scale))
    }

    /// Returns the best candidate at this level that fits at `scale`. At a scale of 0, that is the one that comes
    /// closest to fitting.
    fn best_of(&self, level: Level, scale: f64) -> Option<Candidate> {
        let score = |it: &Candidate| {
            if scale > 0.0 { it.fit.min(self.scale_max() * AIR) * it.liking } else { it.fit }
        };
        let best = |is_low: bool| {
            let fitting = self.candidates(level, is_low).into_iter().filter(|it| it.fit >= scale);
            fitting.rev().max_by(|a, b| score(a).total_cmp(&score(b)))
        };
        // People make way as soon as messages are short of room, but lines only if nothing else fits.
        match best(false) {
            Some(tall) if tall.fit >= AIR || level.0.is_cramped() => Some(tall),
            Some(tall) => best(true).filter(|low| score(low) >= score(&tall)).or(Some(tall)),
            None => best(true),
        }
    }

    fn candidates(&self, (detail, has_charts): Level, is_low: bool) -> Vec<Candidate> {
        let is_repeat =
            !has_charts && detail.shows_figures() && !self.request.figures.iter().any(|it| it.is_chart);
        let is_on_phone = self.request.is_on_phone() || self.request.uses_low_grid;
        let can_be_low =
            is_on_phone && (detail.is_cramped() || self.request.cards.iter().any(CardSize::has_bubble));
        if is_repeat && !self.request.is_outline || is_low && !can_be_low {
            return Vec::new();
        }
        let room = self.request.room();
        let widths = match detail {
            Detail::Line => &NARROW_LINES[..],
            Detail::Dot | Detail::Speck => &NARROW[..1],
            Detail::Compact if is_on_phone => &NARROW[..],
            _ if is_on_phone || room.width < PHONE_ROOM => &NARROW[..3],
            _ => &NARROW[..2],
        };
        let mut all = Vec::new();
        for &widen in widths {
            let options = Options { detail, widen, has_charts, is_low };
            for (arrangement, Variant { tree, liking }) in self.variants(options) {
                let size = self.flow(options).extent(&tree).min;
                let height = size.y + self.strip;
                let fit = (room.width / size.x.max(1.0)).min(room.height / height.max(1.0));
                all.push(Candidate { tree, options, arrangement, fit, liking: liking * widen * widen });
            }
        }
        all
    }

    /// Returns the ways to arrange the picture, each with the index of the arrangement that it is made from.
    fn variants(&self, options: Options) -> Vec<(usize, Variant)> {
        let request = self.request;
        if let Some((home, nth)) = self.home {
            let room = Point::new(request.room().width, request.room().height);
            let scales = ISLAND_SCALES.into_iter().filter(|scale| *scale <= self.scale_max() * AIR);
            let rooms: Vec<Point> = scales.map(|scale| room * (1.0 / scale)).collect();
            let splitter =
                Splitter { flow: self.flow(options), home, arrangement: &request.arrangements[nth] };
            return splitter.variants(&rooms).into_iter().map(|variant| (nth, variant)).collect();
        }
        let everything = Selection::everything(request, options);
        let (width, height) = request.viewport.size;
        let is_tall = width < PHONE_MAX || width < WIDE_RATIO * height;
        let [own, other] = if is_tall { [Shape::Tall, Shape::Wide] } else { [Shape::Wide, Shape::Tall] };
        let low = request.uses_low_grid.then(|| everything.composed(Shape::Low, COMPOSED_LIKING));
        let composed =
            low.filter(|it| !it.is_empty()).unwrap_or_else(|| everything.composed(own, COMPOSED_LIKING));
        if self.is_composed {
            return composed;
        }
        let mut all = everything.variants();
        // A caption matters less than what the cards hold.
        let has_chart = options.has_charts && request.figures.iter().any(|it| it.is_chart && !it.is_caption);
        if options.detail == Detail::Line && !request.is_fixed && !has_chart {
            // As on islands, arrows follow the cards, and other figures that depend on their places are left out.
            let arrows = (0..).zip(&request.figures).filter(|(_, it)| it.role == FigureRole::BetweenCards);
            let arrows = arrows.map(|(figure, _)| Tree::Figure(figure));
            // An arrangement for a phone can have fewer cards.
            let mut firsts = all.clone();
            firsts.dedup_by_key(|(_, variant)| variant.tree.cards().len());
            for (nth, first) in firsts {
                for mut grid in request.grids(&first.tree) {
                    if let Tree::Line(_, _, rows) = &mut grid.tree {
                        rows.extend(arrows.clone());
                    }
                    all.push((nth, grid));
                }
            }
        }
        [all, composed, everything.composed(other, OTHER_SHAPE_LIKING)].concat()
    }
}
