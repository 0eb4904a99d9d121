mod calls;
mod challenges;
mod commands;
mod fault_model;
mod glossary;
mod live;
mod messages;
mod otlp;
mod picture;
mod scenes;
mod status;
mod variants;
mod view;
mod waterfall;

pub use glossary::GLOSSARY;
pub use variants::VARIANTS;

use crate::tracing::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Tracing>();

pub static ABOUT: About = About {
    id: "tracing",
    standard_name: None,
    title: "Distributed tracing",
    group: "Microservices",
    hook: "One slow order, eight services. Whose fault is it?",
    also: "opentelemetry, otel, otlp, jaeger, zipkin, dapper, tempo, w3c trace context, traceparent, \
        observability, apm, span, sampling, clock skew",
    about: "One order passes through eight services. Each service records its work as a span and passes the \
        trace context on to the services that it calls. The waterfall chart shows where the time goes: amber \
        spans are still running, and blue ones have reached the collector.",
    source: "Sigelman et al., Dapper, 2010; W3C, Trace Context; OpenTelemetry",
    simplifications: &[
        msg!(
            "The Waterfall panel shows more than a real tool could: spans that are still running (amber) and \
             spans that have ended but haven't reached the collector (pink). The collector has only the blue \
             (successful) and red (failed) spans."
        ),
        msg!(
            "With tail sampling, the collector decides whether to keep a trace 100 ms after its root span \
             arrives. Spans that arrive later are kept or dropped with the rest. OpenTelemetry's collector \
             instead decides a fixed time after the first span arrives, 30 s by default."
        ),
        msg!("The collector stores only the latest 64 traces."),
        msg!(
            "A span records only its IDs, its service, its start and end times, and whether it failed. Real \
             spans also carry attributes and events."
        ),
        msg!(
            "Each call has one span, timed by the service that handles it. OpenTelemetry also records a \
             span on the caller's side."
        ),
        msg!(
            "Services send each span straight to a single collector. Real systems buffer spans and send \
             them in batches."
        ),
        msg!(
            "The order service makes its remaining calls even after one has failed, and only then reports \
             the failure. A real service would usually stop at the first failure."
        ),
    ],
    opening: Opening::scene("third-order", "bottleneck"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: &[],
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[(msg!("few orders"), &[]), (msg!("many orders"), &[param::rate.per_second(20)])],
        sizes: &[(msg!("8 services"), &[]), (msg!("8 services, more orders"), &[param::rate.per_second(5)])],
    },
};
