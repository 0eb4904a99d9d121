//! Pointer and keyboard handling for the board: drawing, moving and resizing bars.

use super::BoardPage;
use crate::platform;
use netsplit_checkers::consistency_board::{Board, BoardOperation, DEFAULT_TICKS};
use netsplit_draw::consistency_board::chart::Hit;
use web_sys::Element;
use yew::prelude::*;

pub struct DragState {
    hit: Hit,
    /// The position of the press, in fractional ticks. For a press inside a bar, this is relative to the
    /// bar's start.
    from: f64,
    /// The board as it was before the drag.
    before: Board,
    /// Whether the pointer has moved since the press.
    moved: bool,
    pointer: i32,
}

impl BoardPage {
    /// Returns the position of a pointer event on the board, in pixels.
    fn point(&self, event: &PointerEvent) -> (f64, f64) {
        let Some(scroll) = self.scroll.cast::<Element>() else { return (0.0, 0.0) };
        let frame = scroll.get_bounding_client_rect();
        let x = f64::from(event.client_x()) - frame.left() + f64::from(scroll.scroll_left());
        (x, f64::from(event.client_y()) - frame.top())
    }

    pub(super) fn on_pointer_down(&mut self, event: &PointerEvent) {
        if event.button() != 0 || !event.is_primary() {
            return;
        }
        let at = self.point(event);
        let touch = event.pointer_type() == "touch";
        let hit = self.hit(at, touch);
        let tick = self.chart().tick_at(at.0);
        let from = match hit {
            Hit::Bar(place) => tick - f64::from(self.board.bars[place].from),
            _ => tick,
        };
        if let Hit::Bar(place) | Hit::End(place, _) = hit {
            self.selected = Some(place);
        }
        self.drag = Some(DragState {
            hit,
            from,
            before: self.board.clone(),
            moved: false,
            pointer: event.pointer_id(),
        });
    }

    pub(super) fn on_pointer_move(&mut self, ctx: &Context<Self>, event: &PointerEvent) -> bool {
        let at = self.point(event);
        let chart = self.chart();
        let Some(drag) = self.drag.as_mut().filter(|drag| drag.pointer == event.pointer_id()) else {
            return false;
        };
        // On a touch screen, dragging on empty space scrolls instead of drawing.
        if matches!(drag.hit, Hit::Lane(_)) && event.pointer_type() == "touch" {
            return false;
        }
        if !drag.moved {
            drag.moved = true;
            if let Some(element) = self.scroll.cast::<Element>() {
                let _ = element.set_pointer_capture(drag.pointer);
            }
        }

        let tick = chart.tick_at(at.0);
        let hit = drag.hit;
        let from = drag.from;
        let mut board = drag.before.clone();
        match hit {
            Hit::Bar(place) => {
                let lane = chart.lane_at(&board, at.1);
                board.shift(place, lane, libm::round(tick - from).max(0.0) as u32);
            }
            Hit::End(place, end) => board.stretch(place, end, libm::round(tick).max(0.0) as u32),
            Hit::Lane(client) => {
                let (from, to) = if tick < from { (tick, from) } else { (from, tick) };
                let from = libm::floor(from).max(0.0) as u32;
                let bar = self.new_operation(&board, client, from, (libm::ceil(to) as u32).max(from + 1));
                self.selected = board.add(bar).then(|| board.bars.len() - 1);
            }
        }
        self.preview(ctx, board)
    }

    /// Previews `board` without adding an undo step. Returns whether the board changed.
    fn preview(&mut self, ctx: &Context<Self>, board: Board) -> bool {
        let changed = self.board != board;
        if changed {
            self.board = board;
            self.recheck_and_update_url(ctx);
        }
        changed
    }

    pub(super) fn on_pointer_up(&mut self, ctx: &Context<Self>, event: &PointerEvent) {
        let at = self.point(event);
        let Some(drag) = self.drag.take() else { return };
        if !drag.moved
            && let Hit::Lane(client) = drag.hit
        {
            let from = libm::floor(self.chart().tick_at(at.0)) as u32;
            let free_length = (1..=DEFAULT_TICKS)
                .rev()
                .find(|length| self.board.is_free(client, (from, from + length), None));
            if let Some(length) = free_length {
                let bar = self.new_operation(&self.board, client, from, from + length);
                self.board.add(bar);
                self.selected = Some(self.board.bars.len() - 1);
            }
        }
        if self.board != drag.before {
            self.undo_stack.push(drag.before);
        }
        self.recheck_and_update_url(ctx);
    }

    pub(super) fn on_pointer_cancel(&mut self, ctx: &Context<Self>) {
        if let Some(drag) = self.drag.take() {
            self.board = drag.before;
            self.recheck_and_update_url(ctx);
        }
    }

    /// Handles a key press on a bar: arrow keys move it, Shift+arrow resizes it and Delete removes it.
    pub(super) fn on_key_down(&mut self, ctx: &Context<Self>, place: usize, event: &KeyboardEvent) -> bool {
        let Some(bar) = self.board.bars.get(place) else { return false };
        let client = bar.client;
        let from = bar.from;
        let to = bar.end();
        let mut board = self.board.clone();
        let right = event.key() == "ArrowRight";
        match event.key().as_str() {
            "ArrowLeft" | "ArrowRight" if event.shift_key() => {
                board.stretch(place, true, if right { to + 1 } else { to.saturating_sub(1) });
            }
            "ArrowLeft" | "ArrowRight" => {
                let next = if right { from + 1 } else { from.saturating_sub(1) };
                if board.is_free(client, (next, next + to - from), Some(place)) {
                    board.shift(place, client, next);
                }
            }
            "ArrowUp" if client > 0 => _ = board.shift(place, client - 1, from),
            "ArrowDown" if client + 1 < board.clients.len() => _ = board.shift(place, client + 1, from),
            "Delete" | "Backspace" => drop(board.bars.remove(place)),
            "Enter" | " " => {
                event.prevent_default();
                self.selected = Some(place);
                return true;
            }
            "Escape" => {
                self.selected = None;
                return true;
            }
            _ => return false,
        }
        event.prevent_default();
        self.selected = (board.bars.len() == self.board.bars.len()).then_some(place);
        self.commit(ctx, board);
        if self.selected.is_none() {
            platform::focus("board-add");
        }
        true
    }

    /// Creates an operation after all the others, so that bars can be added without a pointer.
    pub(super) fn new_operation_at_end(&self) -> BoardOperation {
        let end = self.board.bars.iter().map(BoardOperation::end).max().unwrap_or(0);
        let client = self.board.bars.last().map_or(0, |bar| bar.client);
        self.new_operation(&self.board, client, end + 1, end + 1 + DEFAULT_TICKS)
    }

    pub(super) fn is_dragged(&self, place: usize) -> bool {
        let hit = self.drag.as_ref().filter(|drag| drag.moved).map(|drag| drag.hit);
        matches!(hit, Some(Hit::Bar(other) | Hit::End(other, _)) if other == place)
    }
}
