//! The names of well-known systems, as used by the search box on the home page.

/// A system's id in URLs, and its display name.
pub type Name = (&'static str, &'static str);

/// All systems, sorted by display name.
pub const NAMES: [Name; 22] = [
    ("s3", "Amazon S3"),
    ("bitcoin", "Bitcoin"),
    ("bittorrent", "BitTorrent"),
    ("cassandra", "Cassandra"),
    ("cockroachdb", "CockroachDB"),
    ("consul", "Consul"),
    ("dynamodb", "DynamoDB"),
    ("etcd", "etcd"),
    ("ethereum", "Ethereum"),
    ("hadoop", "Hadoop and Spark"),
    ("jaeger", "Jaeger and OpenTelemetry"),
    ("kafka", "Kafka"),
    ("kubernetes", "Kubernetes"),
    ("mongodb", "MongoDB"),
    ("ntp", "NTP: your computer's clock"),
    ("postgresql", "PostgreSQL"),
    ("rabbitmq", "RabbitMQ"),
    ("redis", "Redis"),
    ("spanner", "Spanner"),
    ("stripe", "Stripe"),
    ("yjs", "Yjs and Automerge"),
    ("zookeeper", "ZooKeeper"),
];
