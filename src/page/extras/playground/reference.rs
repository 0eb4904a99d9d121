//! A short API reference for the playground, used by the help menu and the editor's completions.

use crate::page::widgets::error_text::text_with_code_view;
use netsplit_text::{msg, t, tr};
use yew::prelude::*;

/// An example and a description of each export.
const EXPORTS: [(&str, &str); 18] = [
    (
        "export const nodes = 3;",
        msg!(
            "This is the only export you need. A number from 1 to 32 creates the nodes n1, n2 and so \
                 on. You can also list names and kinds: `[\"a\", \"b\", { name: \"c1\", kind: \"client\" \
                 }]`."
        ),
    ),
    (
        "export function start(node) { … }",
        msg!(
            "This runs when a node boots, and again after every restart. Any field that you add to \
                 `node`, such as `node.votes`, is kept in memory and is lost in a crash. To initialise a \
                 value on disk without overwriting it after a restart, write `node.disk.term ??= 0`."
        ),
    ),
    (
        "export const on = {\n  Ping(node, message, from) { … },\n};",
        msg!(
            "These handlers run when a timer fires or a message arrives. Every timer name and every \
                 message type must be a key of `on`. A handler gets the data of its timer or message, and \
                 a message's handler also gets the sender's name."
        ),
    ),
    (
        "export const properties = {\n  \"One leader\": (all, notes) => …,\n};",
        msg!(
            "A safety property is checked after every event. Return `true` if it holds. Otherwise, \
                 return `false` or a sentence that says what is wrong. `all` contains every node except \
                 those that are down. `notes` is an object that is kept between events, so you can use it \
                 to record what happened earlier."
        ),
    ),
    (
        "export const eventually = {\n  \"Has a leader\": (all) => …,\n};",
        msg!(
            "A liveness property is written like a safety property, but it can be false for a while. \
                 It's violated if it stays false for 2 seconds while there are no active faults and a \
                 majority of the nodes are running."
        ),
    ),
    (
        "export const faults = [\"crash\", \"restart\", \"pause\", \"partition\", \"network\", \"clock\"];",
        msg!(
            "“Try to break it” uses these faults; the default is all of them except `clock`. With \
                 `crash` but without `restart`, fewer than half of the nodes crash, and they stay down. \
                 `network` loses, duplicates and delays messages."
        ),
    ),
    (
        "export const faults = [{ driftPercent: 5 }, { jumpMs: 50 }];",
        msg!(
            "`clock` stands for two faults that you can also list separately: `drift` makes clocks run up \
                 to 20% fast or slow, and `jump` sets them up to 100 ms away from the true time. Write them \
                 like this to choose your own bounds."
        ),
    ),
    (
        "export const channels = \"fifo\";",
        msg!(
            "This gives you reliable FIFO channels: the messages from one node to another arrive once and \
                 in order. They wait during a partition, and are lost only if the receiver is down."
        ),
    ),
    (
        "export const measurements = {\n  \"Messages per second\": (all, notes, run) =>\n    1000 * run.messages / run.now,\n};",
        msg!(
            "Each measurement returns a number, which appears under “Inspect”. It sees what a property \
                 sees. `run` has the true time `now`, and counts the `messages` and `operations` so far."
        ),
    ),
    (
        "export const look = (node) => ({ role, badge, term });",
        msg!(
            "The stage shows a node's `role`, its `term` and a `badge` of up to 16 characters; all \
                 three are optional. These roles have their own appearance: `leader`, `primary`, \
                 `coordinator`, `candidate`, `waiting`, `holder`, `sender`, `done`, `committed`, `failed`, \
                 `aborted` and `client`."
        ),
    ),
    (
        "export const look = (node) => ({\n  log: [{ term: 1, text: \"x=5\" }], commit: 1,\n  rows: { balance: 100 },\n  tally: { yes: 2, of: 5 },\n});",
        msg!(
            "`look` can also fill the node's card. The parts appear in the order in which you write \
                 them: `log` (with `commit`), `cells`, `rows`, `value`, `note`, `tally`, `gauge`, `dial`, \
                 `pieces` and `vectorClock`. A part that is `false` or `undefined` stays blank and keeps \
                 its room."
        ),
    ),
    (
        "export const look = (node) => ({\n  icon: \"database\", group: \"Rack 1\", timeout: \"election\",\n});",
        msg!(
            "`icon` and `status` change the card's header, and nodes with the same `group` share a \
                 region. `timeout` names a timer to show as a ring, `queue` lists the times at which \
                 waiting requests arrived, and `bubble` is what a client says."
        ),
    ),
    (
        "export const carries = (message, type) => ({ cells: [message.value] });",
        msg!(
            "This says what a message shows while it travels. Return a few words, or an object with \
                 `cells`, `vectorClock`, `dot: true` or `hidden: true`. If you return nothing, the \
                 message shows its type."
        ),
    ),
    (
        "export const status = (all) =>\n  all.length < 2 && { state: \"blocked\", text: \"No majority.\" };",
        msg!(
            "This sets the status line above the stage. `state` is `working`, `recovering`, `partial`, \
             `blocked` or `finished`. If you return nothing, the line shows the current faults."
        ),
    ),
    (
        "export const figure = (all, notes) => ({ spaceTime: true });",
        msg!(
            "A figure belongs to no single node. Return any of these: a `note`, `spaceTime: true`, \
                 `blocks: [{ id, parent }]` or `chart: { x, y, curves: { name: [[0, 1]] } }`."
        ),
    ),
    (
        "export const commands = {\n  write(node, { key = \"x\", value }) { … },\n};",
        msg!(
            "Each command is a button on every client, or on every node if there are no clients. The \
                 names in braces become its inputs. “Try to break it” runs commands too. If an input has a \
                 numeric default or no default, it gets a random number from 1 to 99."
        ),
    ),
    (
        "export const settings = {\n  timeout: { value: 200, unit: \"ms\", about: \"…\" },\n};",
        msg!(
            "A setting is a whole number or a switch that you can change under “Settings”. Read it as \
                 `settings.timeout.value`. A setting that defaults to `true` appears as a rule that you can \
                 switch off."
        ),
    ),
    ("export const title = \"My election\";", msg!("This name appears on the page and under “My code”.")),
];

/// The members of `node`: name, parameters and description.
pub const MEMBERS: [(&str, &str, &str); 13] = [
    ("id", "", msg!("This is the node's name, such as `\"n1\"`.")),
    (
        "kind",
        "",
        msg!(
            "This is the node's kind, as listed in `nodes`; the default is `\"node\"`. “Try to break \
                 it” never crashes a node whose kind is `\"client\"`."
        ),
    ),
    (
        "others",
        "",
        msg!("This array contains the names of all other nodes, including clients and crashed nodes."),
    ),
    (
        "disk",
        "",
        msg!(
            "This object starts empty and survives a crash. Any other field that you add to `node` is \
                 kept in memory and is lost in a crash. Memory and disk can hold numbers, strings, \
                 booleans, arrays, plain objects, sets and maps."
        ),
    ),
    (
        "now",
        "",
        msg!(
            "This is the time on the node's own clock, in milliseconds. Clock faults can make it differ \
                 from the time on other nodes."
        ),
    ),
    (
        "send",
        "(to, type, message)",
        msg!(
            "The node sends a copy of `message` to one node or to an array of nodes. `type` must be a \
                 key of `on`, and `message` is optional. Unless you export `channels`, messages can \
                 overtake each other, and faults can lose or duplicate them."
        ),
    ),
    (
        "broadcast",
        "(type, message)",
        msg!(
            "The node sends the message to every node in `node.others`, but not to itself. `type` must \
                 be a key of `on`."
        ),
    ),
    (
        "timer",
        "(name, ms, data)",
        msg!(
            "After `ms` milliseconds, the node runs the handler `name` once and passes it the optional \
                 `data`. Setting a timer again replaces it. For several timers with one handler, add a key \
                 to the name, as in `\"retry:n2\"`. A crash cancels all of the node's timers."
        ),
    ),
    (
        "cancel",
        "(name)",
        msg!("The node cancels the timer with this name. If that timer isn't set, nothing happens."),
    ),
    (
        "random",
        "(low, high)",
        msg!(
            "This returns a whole number from `low` to `high`, inclusive. Use it instead of \
                 `Math.random`, so that the run can be replayed."
        ),
    ),
    (
        "say",
        "(text)",
        msg!(
            "This adds a sentence to the story, after the node's name: `node.say(\"votes for n2.\")`. \
                 If your code never calls it, Netsplit writes the story for you."
        ),
    ),
    (
        "invoke",
        "(operation, key, value)",
        msg!(
            "This records the start of a client's `\"read\"`, `\"write\"` or `\"cas\"` (compare-and-set, \
                 whose value is `[expected, new]`) and returns a number to pass to `node.respond`. It sends \
                 no message. If your code calls it, Netsplit checks that \
                 the operations are linearizable."
        ),
    ),
    (
        "respond",
        "(number, value)",
        msg!(
            "This records that a client operation has finished. Call it on the same node that called \
                 `node.invoke`, and pass the number that call returned as `number`. For a read, `value` is \
                 the value read, or `null` if the key was never written. For a compare-and-set, it's `true` \
                 or `false`."
        ),
    ),
];

pub fn reference_view() -> Html {
    let entry = |code: String, about: &str| html! { <div><dt>{ code }</dt><dd>{ text_with_code_view(tr(about)) }</dd></div> };
    html! {
        <>
            <h3>{ t!("What a node can do") }</h3>
            <dl class="reference">{ for MEMBERS.iter().map(|(name, parameters, about)| entry(format!("node.{name}{parameters}"), about)) }</dl>
            <h3>{ t!("What the file exports") }</h3>
            <dl class="reference">{ for EXPORTS.iter().map(|(code, about)| entry((*code).to_owned(), about)) }</dl>
        </>
    }
}
