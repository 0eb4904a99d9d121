//! Systems that people have heard of: what the search on the first page needs of them.

/// A system's id in the address, and what it is called.
pub type Name = (&'static str, &'static str);

/// All of them, by their names.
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
