import java.util.List;
import java.util.Map;

/**
 * A key-value store. The first node stores all data, and the other nodes forward requests to it.
 * No crash loses data. As an exercise, keep the store available while the first node is down.
 */
final class Main {
    private static final Node node = new Node();

    public static void main(String[] args) throws Exception {
        node.on("init", (src, body) -> {
            if (isPrimary()) node.becomes("leader", 1);
        });
        for (String type : List.of("read", "write", "cas")) node.on(type, Main::handle);
        node.on("forward", (src, body) -> handle((String) body.get("client"), request(body)));
        node.run();
    }

    private static boolean isPrimary() { return node.id.equals(node.ids.get(0)); }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> request(Map<String, Object> body) { return (Map<String, Object>) body.get("request"); }

    private static void handle(String client, Map<String, Object> body) {
        String type = (String) body.get("type");
        if (!isPrimary()) node.send(node.ids.get(0), Map.of("type", "forward", "client", client, "request", body));
        else if (type.equals("read") || isNew(client, (Number) body.get("msg_id")))
            node.reply(client, body, execute(type, (String) body.get("key"), body));
    }

    /** The network may duplicate a request, and an update must not take effect twice. A client's IDs only increase. */
    private static boolean isNew(String client, Number id) {
        Number last = (Number) node.disk.get("last-" + client);
        if (last != null && id.longValue() <= last.longValue()) return false;
        node.store("last-" + client, id);
        return true;
    }

    private static Map<String, Object> execute(String type, String key, Map<String, Object> body) {
        Object known = node.disk.get(key);
        if (type.equals("write")) node.store(key, body.get("value"));
        else if (known == null) return Map.of("type", "error", "code", 20, "text", "no such key");
        else if (type.equals("read")) return Map.of("type", "read_ok", "value", known);
        else if (!known.equals(body.get("from"))) return Map.of("type", "error", "code", 22, "text", "value does not match");
        else node.store(key, body.get("to"));
        return Map.of("type", type + "_ok");
    }
}
