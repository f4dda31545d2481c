//! A key-value store. The first node stores all data, and the other nodes forward requests to it.
//! No crash loses data. As an exercise, keep the store available while the first node is down.
mod node;
use node::Node;
use serde_json::{Value, json};

fn handle(node: &mut Node, src: &str, body: &Value) {
    let is_primary = node.id == node.ids[0];
    match body["type"].as_str().unwrap_or("") {
        "init" if is_primary => node.becomes("leader", 1),
        "init" => {}
        "forward" => handle(
            node,
            body["client"].as_str().unwrap_or(""),
            &body["request"],
        ),
        request if is_primary => {
            if request == "read" || is_new(node, src, &body["msg_id"]) {
                let response = execute(node, request, body);
                node.reply(src, body, response);
            }
        }
        _ => {
            let passed = json!({"type": "forward", "client": src, "request": body});
            node.send(&node.ids[0], passed);
        }
    }
}

/// The network may duplicate a request, and an update must not take effect twice. A client's IDs only increase.
fn is_new(node: &mut Node, client: &str, id: &Value) -> bool {
    let key = format!("last-{client}");
    if id.as_u64() <= node.disk.get(&key).and_then(Value::as_u64) {
        return false;
    }
    node.store(&key, id.clone());
    true
}

fn execute(node: &mut Node, request: &str, body: &Value) -> Value {
    let key = body["key"].as_str().unwrap_or("");
    match (request, node.disk.get(key)) {
        ("write", _) => node.store(key, body["value"].clone()),
        (_, None) => return json!({"type": "error", "code": 20, "text": "no such key"}),
        ("read", Some(value)) => return json!({"type": "read_ok", "value": value}),
        (_, Some(value)) if *value != body["from"] => {
            return json!({"type": "error", "code": 22, "text": "value does not match"});
        }
        _ => node.store(key, body["to"].clone()),
    }
    json!({"type": format!("{request}_ok")})
}

fn main() {
    node::run(handle);
}
