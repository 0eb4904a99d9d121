use netsplit_kit::glossary::{self, Word};

pub static GLOSSARY: &[Word] = &[
    (
        "rolling update",
        "Updating the servers of a service one by one, or a few at a time, while the others keep serving \
         requests.",
    ),
    (
        "blue-green deployment",
        "A deployment with two identical sets of servers, blue and green. One set serves all requests while \
         the other gets the new version; then the traffic is switched over.",
    ),
    (
        "canary",
        "The first server, or the first small group of users, to get a new version. The others get it only \
         if the canary does well (canary release).",
    ),
    (
        "feature flag",
        "A switch that turns a feature on or off while the program is running, without a new deployment.",
    ),
    (
        "control group",
        "The requests that the old version handles while the canary is being watched. Failures that hit \
         both groups equally aren't the new version's fault.",
    ),
    ("bake time", "The minimum time for which a canary is watched before more users get the new version."),
    (
        "inconclusive",
        "The result of a canary analysis that shows neither that the new version is worse nor that it's \
         safe, usually because there has been too little traffic.",
    ),
    ("rollback", "Returning to the previous version."),
    (
        "schema migration",
        "A change to the structure of a database. With expand and contract, old and new versions of a \
         program can use the database side by side.",
    ),
    glossary::SERVER,
    (
        "recreate",
        "A deployment strategy that stops all old servers before it starts the new ones. The two versions \
         never run side by side, but there is downtime.",
    ),
    ("downtime", "Time during which a service can't handle requests."),
    ("zero downtime", "A deployment has zero downtime if the service keeps handling requests throughout."),
    (
        "draining",
        "Letting a server finish its open requests, without giving it new ones, before it stops. Also \
         called graceful shutdown.",
    ),
    (
        "readiness check",
        "A test of whether a server is ready to handle requests. It gets no traffic until it passes.",
    ),
    ("error rate", "The share of requests that fail."),
    (
        "expand and contract",
        "Changing a schema in steps, so that old and new code can run side by side. First add support for \
         the new format, then switch to it, and remove the old one last.",
    ),
    ("schema", "The structure of the data in a database: which fields a record has, and of which types."),
];
