use crate::clock_sync::Message;
use crate::clock_sync::message::TIME;
use crate::clock_sync::story::clock;
use netsplit_sim::FormattedClockOffset;
use netsplit_sim::prelude::*;

messages! {
    for Message;
    Message::Ask { t1 } => request(label!("Question"), Tone::Follow),
        label: t!("what's the time?"),
        fields: ["T1" => clock(*t1 as i64)];
    Message::Time { t1, t2, t3 } => reply(TIME, Tone::Lead),
        label: t!("it's {time}", time = clock(*t3)),
        fields: ["T1" => clock(*t1 as i64), "T2" => clock(*t2), "T3" => clock(*t3)];
    Message::Adjust { round, by } => request(label!("Adjust" => "Adjustment"), Tone::Good),
        label: t!("adjust by {by}", by = FormattedClockOffset(*by)),
        fields: [msg!("round") => round, msg!("by") => FormattedClockOffset(*by).to_string()];
}
