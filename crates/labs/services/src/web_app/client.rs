//! The three clients: a crowd of users and a bot, whose requests arrive at random, and Ann, who acts on command.

use super::message::Route;
use super::parameters::CUSTOMERS;
use super::roster::ENTRANCE;
use super::{ANN, Action, Answer, Context, Job, Kind, Message, Parts, Timer, USERS, story};
use netsplit_kit::load::set_arrival_timer;
use netsplit_sim::{MS, Micros, NodeId, Outcome, Probability, Value, narrate, ran};
use netsplit_text::msg;
use serde::Serialize;
use std::collections::{BTreeMap, VecDeque};

/// The bot's requests a second.
pub const GREED: u64 = 150;
/// How many results a client remembers. The average of fewer waits would jump about.
const RECENT: usize = 40;
/// The customer numbers of Ann and of the bot. The crowd has those in between.
const ANNS_NUMBER: u16 = 0;
pub const BOTS_NUMBER: u16 = CUSTOMERS - 1;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Client {
    pub open: BTreeMap<u32, OpenRequest>,
    /// How long the latest requests took, or `None` for one that failed.
    pub recent: VecDeque<Option<Micros>>,
    /// The latest reply, unless a request has timed out since.
    pub latest: Option<(Job, Answer)>,
    /// Whether that reply lacks something that Ann knew of when she asked.
    pub is_surprised: bool,
    known: Known,
}

/// How many orders and lamps Ann has been told of.
#[derive(Clone, Copy, Debug, Default, Serialize)]
struct Known {
    orders: u16,
    basket: u16,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub struct OpenRequest {
    /// When the request began, on this node's clock.
    began: Micros,
    /// What Ann knew then. A reply needn't include what was confirmed while it was under way.
    known: Known,
}

fn rate(cx: &Context) -> u64 {
    if cx.me == USERS { cx.config.load } else { GREED }
}

fn await_arrival(cx: &mut Context) {
    set_arrival_timer((1_000 * MS).checked_div(rate(cx)), Timer::Arrival, cx);
}

impl Client {
    pub fn start(cx: &mut Context) -> Self {
        if cx.me != ANN {
            await_arrival(cx);
        }
        Client::default()
    }

    pub fn on_arrival(&mut self, cx: &mut Context) {
        if cx.me != USERS {
            send(0, BOTS_NUMBER, Action::View, cx);
        } else if rate(cx) > 0 {
            let customer = cx.random((ANNS_NUMBER + 1).into(), (BOTS_NUMBER - 1).into()) as u16;
            let is_order = cx.random_bool(Probability(cx.config.orders as u32 * 100));
            self.request(customer, if is_order { Action::Order } else { Action::View }, cx);
        }
        await_arrival(cx);
    }

    pub fn act(&mut self, action: Action, cx: &mut Context) {
        match action {
            Action::View => narrate!(cx, story::VIEWS),
            Action::Order => narrate!(cx, story::ORDERS),
            Action::Add => narrate!(cx, story::ADDS),
        }
        self.request(ANNS_NUMBER, action, cx);
    }

    fn request(&mut self, customer: u16, action: Action, cx: &mut Context) {
        let name = match action {
            Action::View => "view",
            Action::Order => "order",
            Action::Add => "add",
        };
        let id = cx.begin_operation(name, "shop", None);
        if self.open.is_empty() {
            cx.set_timer(Timer::GiveUp, cx.config.patience);
        }
        self.open.insert(id, OpenRequest { began: cx.now, known: self.known });
        send(id, customer, action, cx);
    }

    pub fn on_reply(&mut self, job: Job, answer: Answer, cx: &mut Context) {
        let outcome = match answer {
            Answer::Busy => Outcome::Fail(msg!(outcome: "server error").to_owned()),
            Answer::Refused => Outcome::Fail(msg!(outcome: "refused").to_owned()),
            _ => Outcome::Ok(None),
        };
        let is_served = outcome == Outcome::Ok(None);
        if job.customer == BOTS_NUMBER {
            return self.note(is_served.then_some(0));
        }
        let Some(OpenRequest { began, known }) = self.open.remove(&job.id) else { return };
        if self.open.is_empty() {
            cx.cancel_timer(Timer::GiveUp);
        }
        let wait = cx.now.saturating_sub(began);
        self.note(is_served.then_some(wait));
        self.latest = Some((job, answer));
        if job.is_told() {
            self.read(answer, known, wait, cx);
        }
        cx.end_operation(job.id, outcome);
    }

    /// Compares a reply with what Ann had been told before she asked.
    fn read(&mut self, answer: Answer, known: Known, wait: Micros, cx: &mut Context) {
        self.is_surprised = match answer {
            Answer::List { orders, .. } => orders < known.orders,
            Answer::Basket(lamps) => lamps <= known.basket,
            _ => false,
        };
        let is_cache = |node: NodeId| cx.config.has(Parts::Cache) && node == cx.config.first(Kind::Cache);
        let wait = Value::Time(wait / MS * MS);
        match answer {
            Answer::List { source, .. } if self.is_surprised && is_cache(source) => {
                narrate!(cx, story::STALE_CACHE);
            }
            Answer::List { source, .. } if self.is_surprised => narrate!(cx, story::STALE_COPY, source),
            Answer::List { .. } => narrate!(cx, story::SERVED, wait),
            Answer::Placed { orders, .. } => {
                self.known.orders = orders;
                narrate!(cx, story::PLACED, wait);
            }
            Answer::Basket(lamps) => {
                self.known.basket = lamps;
                if self.is_surprised {
                    narrate!(cx, story::BASKET_LOST);
                } else {
                    narrate!(cx, story::BASKET_KEPT);
                }
            }
            Answer::Busy | Answer::Refused => narrate!(cx, story::FAILS),
        }
    }

    pub fn give_up(&mut self, cx: &mut Context) {
        while let Some(oldest) = self.open.first_entry() {
            let waited = cx.now.saturating_sub(oldest.get().began);
            if waited < cx.config.patience {
                return cx.set_timer(Timer::GiveUp, cx.config.patience - waited);
            }
            cx.end_operation(oldest.remove_entry().0, Outcome::Unknown);
            ran!(cx, "give-up");
            if cx.me == ANN {
                narrate!(cx, story::GIVES_UP);
            }
            self.note(None);
            self.latest = None;
        }
    }

    fn note(&mut self, wait: Option<Micros>) {
        self.recent.push_front(wait);
        self.recent.truncate(RECENT);
    }
}

fn send(id: u32, customer: u16, action: Action, cx: &mut Context) {
    ran!(cx, "request");
    let job = Job { client: cx.me, id, customer, action, route: Route::default() };
    cx.send(ENTRANCE, Message::Request(job));
}
