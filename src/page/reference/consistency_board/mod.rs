//! The consistency board, where the reader draws, moves and resizes operations, and sees which consistency
//! models allow the resulting history.

mod editor;
mod lanes;
mod model_hierarchy;
mod pointer;
mod verdict;

use crate::page::header::{back_to_exercise, page_header};
use crate::page::widgets::error_text::error_text_view;
use crate::platform::{self, SizeObserver};
use gloo_timers::callback::Timeout;
use netsplit_catalogue::lazy::{Lazy, lazy};
use netsplit_catalogue::route::{ExerciseVisit, Route};
use netsplit_checkers::consistency_board::{
    self, Board, BoardOperation, Consistency, EDGES, ForbiddenPart, Judged, Step,
};
use netsplit_draw::consistency_board::chart::{BoardChart, Hit};
use netsplit_sim::PropertyStatus;
use netsplit_text::t;
use pointer::DragState;
use std::rc::Rc;
use web_sys::Element;
use yew::platform::spawn_local;
use yew::prelude::*;

pub static BOARD: Lazy<fn(u32, &Rc<Route>) -> Html> =
    lazy!(board: fn(u32, &Rc<Route>) -> Html = |key, route| html! { <BoardPage {key} {route} /> });

/// How much work the check for each model may do before it gives up (see [`consistency_board::judge`]).
const CHECK_BUDGET: u32 = 20_000;
/// Boards with more bars than this are checked only after a short pause in editing.
const IMMEDIATE_CHECK_BARS_MAX: usize = 120;
/// How long a large board must stay unchanged before it is checked.
const CHECK_DELAY_MS: u32 = 120;

#[derive(Properties, PartialEq)]
pub struct Props {
    route: Rc<Route>,
}

pub enum Event {
    /// The width available to the board changed. Holds the new width, in pixels.
    Width(f64),
    Press(PointerEvent),
    Move(PointerEvent),
    Release(PointerEvent),
    Cancel,
    /// A key was pressed on a bar.
    Key {
        bar: usize,
        event: KeyboardEvent,
    },
    /// Appends an operation after all the others.
    Append,
    Change(Rc<dyn Fn(&mut Board)>),
    /// Sets whether pressing on empty space draws a write (`true`) or a read (`false`).
    DrawWrites(bool),
    Undo,
    /// Selects the consistency model whose verdict is explained.
    SelectModel(Consistency),
    /// Loads an example history that distinguishes two models. Holds the example's index in [`EDGES`].
    Example(usize),
    File(Result<Board, String>),
    /// The delay before checking a large board has elapsed.
    Judge,
    Copied,
}

/// Each consistency model's verdict on the current board.
struct Judgements {
    all: [PropertyStatus; Consistency::ALL.len()],
    /// The verdict of the selected model.
    verdict: Judged,
    /// The smallest part of the history that the selected model forbids, if any.
    part: Option<ForbiddenPart>,
}

pub struct BoardPage {
    board: Board,
    undo_stack: Vec<Board>,
    selected: Option<usize>,
    model: Consistency,
    draws_writes: bool,
    drag: Option<DragState>,
    width: f64,
    /// `None` while the check is still pending.
    judgements: Option<Judgements>,
    check_timer: Option<Timeout>,
    /// The error from loading a link or a file, if any.
    error: Option<String>,
    /// The exercise that the reader came from, if any.
    visit: Option<ExerciseVisit>,
    copied: bool,
    scroll: NodeRef,
    observer: Option<SizeObserver>,
}

impl Component for BoardPage {
    type Message = Event;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        platform::set_title(t!("Consistency · Netsplit"));
        let Route::Board(query) = &*ctx.props().route else {
            unreachable!("only its own address leads here")
        };
        let param =
            |wanted: &str| query.iter().find(|(name, _)| name == wanted).map(|(_, value)| value.as_str());
        let model = param("model").and_then(|id| Consistency::ALL.into_iter().find(|model| model.id() == id));
        let (board, error) = match param("bars").map(consistency_board::read) {
            Some(Ok(board)) => (board, None),
            Some(Err(why)) => (example(0), Some(format!("{why}."))),
            None => (example(0), None),
        };
        let mut page = BoardPage {
            board,
            undo_stack: Vec::new(),
            selected: None,
            model: model.unwrap_or(Consistency::Linearizable),
            draws_writes: false,
            drag: None,
            width: 640.0,
            judgements: None,
            check_timer: None,
            error,
            visit: ExerciseVisit::of(&platform::hash()),
            copied: false,
            scroll: NodeRef::default(),
            observer: None,
        };
        page.recheck_and_update_url(ctx);
        page
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        if first && let Some(element) = self.scroll.cast::<Element>() {
            let link = ctx.link().clone();
            self.observer =
                SizeObserver::new(&element, move |width, _| link.send_message(Event::Width(width)));
        }
    }

    fn update(&mut self, ctx: &Context<Self>, event: Event) -> bool {
        match event {
            Event::Width(width) => self.width = width,
            Event::Press(event) => self.on_pointer_down(&event),
            Event::Move(event) => return self.on_pointer_move(ctx, &event),
            Event::Release(event) => self.on_pointer_up(ctx, &event),
            Event::Cancel => self.on_pointer_cancel(ctx),
            Event::Key { bar, event } => return self.on_key_down(ctx, bar, &event),
            Event::Change(change) => {
                let mut board = self.board.clone();
                change(&mut board);
                self.commit(ctx, board);
            }
            Event::Append => {
                let mut board = self.board.clone();
                board.add(self.new_operation_at_end());
                self.commit(ctx, board);
            }
            Event::DrawWrites(writes) => self.draws_writes = writes,
            Event::Undo => {
                let Some(before) = self.undo_stack.pop() else { return false };
                self.board = before;
                self.selected = None;
                self.recheck_and_update_url(ctx);
            }
            Event::SelectModel(model) => {
                self.model = model;
                self.recheck_and_update_url(ctx);
            }
            Event::Example(place) => {
                self.model = EDGES[place].stronger;
                self.selected = None;
                self.commit(ctx, example(place));
                // On a phone, the model hierarchy is far below the bars.
                if platform::media("(max-width: 900px)") {
                    platform::show_element("board-lanes");
                }
            }
            Event::File(Ok(board)) => {
                self.selected = None;
                self.commit(ctx, board);
            }
            Event::File(Err(why)) => self.error = Some(why),
            Event::Judge => self.judge(),
            Event::Copied => self.copied = true,
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        html! {
            <div class="catalogue board-page" data-board={consistency_board::write(&self.board)}>
                { page_header() }
                <main>
                    <div class="board-words">
                        { for self.visit.as_ref().map(|visit| html! { <p class="buttons way-back">{ back_to_exercise(visit) }</p> }) }
                        <h1>{ t!("Consistency board") }</h1>
                        <p class="lede">
                            { t!("Each bar is an operation, from the client's request to the reply. Draw a \
                                history and see which consistency models allow it. Choose a model to see the \
                                reason for its verdict: either an order that explains the history, or the \
                                operations that contradict each other.") }
                        </p>
                    </div>
                    if let Some(why) = &self.error { <p class="card board-error" role="alert">{ error_text_view(why) }</p> }
                    <div class="board-place">
                        { self.toolbar_view(link) }
                        { self.client_lanes_view(link) }
                        { self.operation_editor_view(link) }
                        { self.verdict_view() }
                    </div>
                    { self.model_hierarchy_view(link) }
                </main>
            </div>
        }
    }
}

/// Returns the example history for an edge of the model hierarchy.
fn example(place: usize) -> Board {
    consistency_board::read(EDGES[place].board).expect("a test reads them all")
}

impl BoardPage {
    fn chart(&self) -> BoardChart {
        BoardChart::of(&self.board, self.width)
    }

    /// Replaces the board, pushing the old one onto the undo stack if the two differ.
    fn commit(&mut self, ctx: &Context<Self>, board: Board) {
        if self.board != board {
            self.undo_stack.push(self.board.clone());
            self.error = None;
        }
        self.board = board;
        self.recheck_and_update_url(ctx);
    }

    /// Checks the board again, after a short delay if it is large, and updates the URL.
    fn recheck_and_update_url(&mut self, ctx: &Context<Self>) {
        self.copied = false;
        self.check_timer = None;
        // Always keep an empty lane to draw in.
        let has_bars = |client: usize| self.board.bars.iter().any(|bar| bar.client == client);
        if self.board.clients.len() < 2 || has_bars(self.board.clients.len() - 1) {
            self.board.add_client();
        }
        if self.board.bars.len() <= IMMEDIATE_CHECK_BARS_MAX {
            self.judge();
        } else {
            self.judgements = None;
            let link = ctx.link().clone();
            self.check_timer = Some(Timeout::new(CHECK_DELAY_MS, move || link.send_message(Event::Judge)));
        }
        if self.drag.is_none() {
            let address = self.address();
            platform::set_address(
                &self.visit.as_ref().map_or(address.clone(), |visit| visit.added_to(&address)),
            );
        }
    }

    fn judge(&mut self) {
        let verdict = consistency_board::judge(&self.board, self.model, CHECK_BUDGET);
        let forbidden = matches!(verdict, Judged::Forbidden(_));
        self.judgements = Some(Judgements {
            all: consistency_board::judge_all(&self.board, CHECK_BUDGET),
            part: forbidden
                .then(|| consistency_board::smallest_forbidden_part(&self.board, self.model, CHECK_BUDGET))
                .flatten(),
            verdict,
        });
    }

    fn address(&self) -> String {
        format!("#/board?model={}&bars={}", self.model.id(), consistency_board::write(&self.board))
    }

    /// Creates an operation on the most recently used key. The drawing mode determines whether it is a read
    /// or a write.
    fn new_operation(&self, board: &Board, client: usize, from: u32, to: u32) -> BoardOperation {
        let latest = board.bars.last().and_then(|bar| bar.steps.last());
        let key = latest.map_or_else(|| "x".into(), |step| step.key().clone());
        let step = if self.draws_writes {
            Step::Write(key, board.fresh_value())
        } else {
            let newest = board.written(&key).pop();
            Step::Read(key, newest)
        };
        BoardOperation { client, from, to: Some(to), steps: vec![step] }
    }

    fn hit(&self, at: (f64, f64), touch: bool) -> Hit {
        let tolerance_px = if touch { 12.0 } else { 4.0 };
        self.chart().hit(&self.board, at, tolerance_px)
    }
}

/// Reads the file chosen in a file input and passes the parsed board to `opened`.
fn open_file(event: &web_sys::Event, opened: Callback<Result<Board, String>>) {
    let field = event.target_unchecked_into::<web_sys::HtmlInputElement>();
    let Some(file) = field.files().and_then(|files| files.get(0)) else { return };
    spawn_local(async move {
        let read = crate::platform::read_text(&file).await;
        let board =
            read.and_then(|text| consistency_board::of_file(text.as_bytes()).map_err(|why| why.to_string()));
        opened.emit(board.map_err(|why| t!("{file}: {why}.", file = file.name(), why)));
    });
    // Clear the input so that the same file can be opened again.
    field.set_value("");
}
