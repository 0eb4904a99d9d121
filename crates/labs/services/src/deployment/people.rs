use super::{BALANCER, Context, Message, Timer, story};
use netsplit_kit::load::set_arrival_timer;
use netsplit_sim::{MS, Micros, Outcome, SortedMap, Value, narrate};
use serde::Serialize;

/// How long a user waits for a reply, in µs.
pub const TIMEOUT: Micros = 1_500 * MS;

#[derive(Clone, Debug, Default, Serialize)]
pub struct People {
    pub asked: u32,
    pub failed: u32,
    /// Maps each open request's serial number to its operation number in the history.
    pub open: SortedMap<u32, u32>,
}

impl People {
    pub fn start(cx: &mut Context) -> Self {
        cx.set_timer(Timer::Arrival, 60 * MS);
        People::default()
    }

    pub fn on_arrival(&mut self, cx: &mut Context) {
        let between = 100_000_000_u64.checked_div(cx.config.rate);
        set_arrival_timer(between, Timer::Arrival, cx);
        if between.is_none() {
            return;
        }
        self.asked += 1;
        cx.disk.serial += 1;
        let serial = cx.disk.serial;
        let operation = cx.begin_operation("ask", "shop", None);
        self.open.insert(serial, operation);
        cx.set_timer(Timer::Overdue(serial), TIMEOUT);
        cx.send(BALANCER, Message::Ask { serial });
    }

    pub fn on_answer(&mut self, serial: u32, done: bool, cx: &mut Context) {
        let Some(operation) = self.open.remove(&serial) else { return };
        cx.cancel_timer(Timer::Overdue(serial));
        self.failed += u32::from(!done);
        let outcome = if done { Outcome::Ok(None) } else { Outcome::Fail("failed".to_owned()) };
        cx.end_operation(operation, outcome);
    }

    pub fn on_overdue(&mut self, serial: u32, cx: &mut Context) {
        if self.open.contains(&serial) {
            narrate!(cx, story::NO_ANSWER, serial, Value::Time(TIMEOUT));
            self.on_answer(serial, false, cx);
        }
    }
}
