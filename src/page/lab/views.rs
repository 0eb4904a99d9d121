//! Shares the stage's place between the stage and the diagram.

use super::LabPage;
use crate::page::run::diagram::{DIAGRAM, DiagramProps};
use crate::page::widgets::lazy_view::lazy_view;
use crate::platform;
use netsplit_draw::class::class;
use netsplit_draw::export::FigureContent;
use netsplit_draw::stage::content::look::Highlights;
use netsplit_engine::player::Side;
use std::rc::Rc;
use yew::prelude::*;

/// The least width at which the two stand side by side, and the least height at which an author's figure stacks them
/// instead, in CSS pixels.
const BESIDE_WIDTH_MIN: f64 = 680.0;
const STACKED_HEIGHT_MIN: f64 = 420.0;

/// What the stage's place shows.
#[derive(Clone, Copy, PartialEq)]
enum Views {
    Stage,
    Diagram,
    SideBySide,
    Stacked,
}

impl LabPage {
    /// Renders the stage, the diagram or both.
    pub(super) fn views(&self) -> Html {
        let (width, height) = self.size.unwrap_or_default();
        let views = self.chosen_views(width, height);
        let (stage_size, layout) = match views {
            Views::Stage => (Some((width, height)), None),
            Views::Diagram => (None, Some("with-diagram")),
            Views::SideBySide => (Some((libm::floor(width / 2.0), height)), Some("with-diagram")),
            Views::Stacked => (Some((width, libm::floor(height / 2.0))), Some("with-diagram stacked")),
        };
        html! {
            <div class={class!("stage", layout)} ref={self.stage.clone()}>
                { stage_size.map(|size| self.drawing(size)) }
                if views != Views::Stage { { self.diagram() } }
            </div>
        }
    }

    fn chosen_views(&self, width: f64, height: f64) -> Views {
        let content = self.place.figure().and_then(|figure| figure.content);
        let is_stage_hidden = self.active_lesson.is_some() && self.authors_highlights().is_diagram;
        let is_asked_for = content == Some(FigureContent::Both)
            || self.active_lesson.as_ref().is_some_and(|lesson| lesson.has_diagram());
        let is_opened = self.panels.as_ref().is_some_and(|panels| panels.diagram_closer().is_some());
        match () {
            () if content == Some(FigureContent::Diagram) || is_stage_hidden => Views::Diagram,
            () if !is_asked_for && !is_opened || self.has_diagram_below() => Views::Stage,
            () if width >= BESIDE_WIDTH_MIN => Views::SideBySide,
            () if is_opened => Views::Diagram,
            () if height >= STACKED_HEIGHT_MIN => Views::Stacked,
            // A lesson that hands over its tools needs the stage that they act on.
            () if self.active_lesson.is_some() && !self.is_lesson_without_tools() => Views::Stage,
            () => Views::Diagram,
        }
    }

    /// On a large screen, the playground has a place of its own for the diagram.
    pub(super) fn has_diagram_below(&self) -> bool {
        self.has_workbench() && !self.is_presenting() && !super::lab_panels::is_screen_small()
    }

    pub(super) fn diagram(&self) -> Html {
        if !platform::has_panel_styles() {
            return Html::default();
        }
        // The stage's emphasis changes with every sentence, and the diagram has no use for it.
        let Highlights { hidden, spot, vector_clocks, hides_labels, .. } =
            Rc::unwrap_or_clone(self.highlights());
        let close = self.panels.as_ref().and_then(|panels| panels.diagram_closer());
        let props = DiagramProps {
            player: self.playback.players_for_controls()[Side::Left as usize].clone(),
            time: self.playback.time_at_last_panel_refresh(),
            selection: self.playback.selection,
            tool: self.playback.tool,
            causes: self.playback.highlighted_events().clone(),
            light: Rc::new(Highlights { hidden, spot, vector_clocks, hides_labels, ..Highlights::default() }),
            is_big: self.is_presenting(),
            has_tools: !self.is_lesson_without_tools() && !self.place.is_embedded(),
            close: close.filter(|_| !self.has_diagram_below()),
            dispatch: self.dispatch.clone(),
        };
        lazy_view("diagram", props, &DIAGRAM)
    }
}
