//! What clicks, drags and keys do in the diagram.

use super::DiagramProps;
use super::model::{Choices, Model, selected_events};
use netsplit_draw::diagram::rows::{End, Row};
use netsplit_engine::controls::{Msg, Selection};
use netsplit_engine::player::network_links::command_for_drag;
use netsplit_sim::{NodeId, When};
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

#[derive(Clone)]
pub struct Pointer {
    pub props: DiagramProps,
    pub model: Rc<Model>,
    pub choices: UseStateHandle<Choices>,
    pub svg: NodeRef,
    pub zoom: f64,
    /// The node from whose handle a message is being dragged.
    pub sender: Rc<RefCell<Option<NodeId>>>,
}

/// Returns an attribute of the element that the pointer is on, or of the nearest one around it that has it.
fn attribute(event: &MouseEvent, name: &str) -> Option<String> {
    event.target_dyn_into::<Element>()?.closest(&format!("[{name}]")).ok()??.get_attribute(name)
}

impl Pointer {
    pub fn on<E: 'static>(&self, handle: fn(&Pointer, &E)) -> Callback<E> {
        let pointer = self.clone();
        Callback::from(move |event| handle(&pointer, &event))
    }

    fn select(&self, selection: Option<Selection>) {
        self.props.dispatch.emit(Msg::Select(selection));
    }

    /// In a lesson, seeking would take the reader away from their step.
    fn seek(&self, when: Option<When>) {
        if let Some(when) = when.filter(|_| self.props.has_tools) {
            self.props.dispatch.emit(Msg::Seek(when));
        }
    }

    pub fn on_click(&self, event: &MouseEvent) {
        let number = |name| attribute(event, name)?.parse::<u64>().ok();
        if let Some(n) = number("data-event").or_else(|| number("data-note")) {
            self.choose_event(n, event.shift_key());
        } else if let Some(number) = number("data-arrow") {
            self.choose_message(number);
        } else {
            let key = attribute(event, "data-row");
            self.select(None);
            if let Some(nth) = self.model.layout.rows.iter().position(|row| Some(&row.key) == key.as_ref()) {
                self.choose_row(nth);
            }
        }
    }

    fn choose_event(&self, n: u64, is_second: bool) {
        let first = selected_events(self.props.selection).first().copied();
        if let Some(first) = first.filter(|first| is_second && *first != n) {
            return self.select(Some(Selection::Pair(first, n)));
        }
        let when = self.props.player.get().timeline.instant_after_event(n);
        self.select(Some(Selection::Event(n)));
        self.seek(when);
    }

    fn choose_message(&self, number: u64) {
        let rows = self.model.diagram.rows.iter();
        let mut arrows = rows.flat_map(|row| if let Row::Arrows(arrows) = row { &arrows[..] } else { &[] });
        let Some(arrow) = arrows.find(|arrow| arrow.number == number) else { return };
        self.select(Some(Selection::Message(number)));
        // A message that is on its way can be delivered or dropped from here.
        if arrow.end != End::Open || arrow.sent > self.model.now {
            self.seek(Some(arrow.sent));
        } else if self.props.has_tools {
            self.props.dispatch.emit(Msg::SetRunning(false));
        }
    }

    fn choose_row(&self, nth: usize) {
        match &self.model.diagram.rows[nth] {
            Row::Band(band) if !band.folded.is_empty() => {
                let mut choices = (*self.choices).clone();
                choices.unfolded.push(band.folded.clone());
                self.choices.set(choices);
            }
            row => self.seek(row.instants().map(|(_, last)| last)),
        }
    }

    /// The arrow keys go to the instant of the next or the previous row, and Enter unfolds a row.
    pub fn on_key(&self, event: &KeyboardEvent) {
        let rows = &self.model.diagram.rows;
        let now = self.model.now;
        let instants = rows.iter().filter_map(Row::instants).map(|(_, last)| last);
        match event.key().as_str() {
            "ArrowDown" if self.props.has_tools => self.seek(instants.filter(|when| *when > now).min()),
            "ArrowUp" if self.props.has_tools => self.seek(instants.filter(|when| *when < now).max()),
            "Enter" if let Some(nth) = self.model.present => self.choose_row(nth),
            "Escape" if self.props.selection.is_some() => self.select(None),
            _ => return,
        }
        event.prevent_default();
        event.stop_propagation();
    }

    fn node_at(&self, event: &PointerEvent) -> Option<NodeId> {
        let left = self.svg.cast::<Element>()?.get_bounding_client_rect().left();
        let lane = self.model.layout.columns.lane_at((f64::from(event.client_x()) - left) / self.zoom);
        Some(self.model.diagram.lanes.get(lane)?.node)
    }

    pub fn on_press(&self, event: &PointerEvent) {
        *self.sender.borrow_mut() = attribute(event, "data-handle").and_then(|_| self.node_at(event));
    }

    pub fn on_release(&self, event: &PointerEvent) {
        let ends = self.sender.take().zip(self.node_at(event)).filter(|(from, to)| from != to);
        let input = ends.and_then(|(from, to)| command_for_drag(&self.props.player.get(), from, to));
        if let Some(input) = input {
            self.props.dispatch.emit(Msg::Act(input));
        }
    }
}
