import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.*;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A node library for splitbrain (deterministic, in virtual time) and Maelstrom (in real time).
 * To stay deterministic, use now, after and random. Do not use threads, the system clock or your own Random,
 * and do not depend on the iteration order of a HashMap.
 */
final class Node {
    private record Alarm(long at, long number, Runnable action) {}

    private static final boolean VIRTUAL = "virtual".equals(System.getenv("SPLITBRAIN"));

    String id;
    List<String> ids = List.of();
    /** Durable state. Change it only with store. */
    Map<String, Object> disk = new LinkedHashMap<>();
    Random random = new Random();
    private final Map<Object, BiConsumer<String, Map<String, Object>>> handlers = new HashMap<>();
    private final Map<Object, Consumer<Map<String, Object>>> waiting = new HashMap<>();
    private final PriorityQueue<Alarm> alarms = new PriorityQueue<>(Comparator.comparing(Alarm::at).thenComparing(Alarm::number));
    private final PrintStream output = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    private long clock, count;

    /** Registers a handler for a message type. The handler receives the sender's name and the body. */
    void on(String type, BiConsumer<String, Map<String, Object>> handler) { handlers.put(type, handler); }

    /** Microseconds on this node's clock. The value is constant during a handler. */
    long now() { return clock; }

    /** Runs the action after a delay. Returns a Runnable that cancels the timer. */
    Runnable after(long micros, Runnable action) {
        Alarm alarm = new Alarm(clock + Math.max(0, micros), ++count, action);
        alarms.add(alarm);
        return () -> alarms.remove(alarm);
    }

    void send(String dest, Map<String, Object> body) { print(Map.of("src", id, "dest", dest, "body", body)); }

    void reply(String src, Map<String, Object> request, Map<String, Object> body) { send(src, with(body, "in_reply_to", request.get("msg_id"))); }

    /** Sends a request. If a response arrives, it is passed to `then`. */
    void ask(String dest, Map<String, Object> body, Consumer<Map<String, Object>> then) {
        waiting.put(++count, then);
        send(dest, with(body, "msg_id", count));
    }

    /** Stores a value durably; null deletes it. Later messages wait for the write. */
    void store(String key, Object value) {
        disk.put(key, value);
        if (value == null) disk.remove(key);
        tell(Map.of("store", Arrays.asList(key, value)));
    }

    /** Reports this node's role. splitbrain can target the "leader" with faults, and allows one leader per epoch. */
    void becomes(String role, long epoch) { tell(Map.of("role", role, "epoch", epoch)); }

    /** Records a coverage point for `sometimes` and `never`. */
    void mark(String name) { tell(Map.of("mark", name)); }

    /** Reports an applied log entry; null is a no-op. Nodes must agree on the command at each index. */
    void applied(long index, Object command) { tell(with(Map.of("apply", index), "command", command)); }

    /** Reports an observation, such as a vote or a decision. See docs/reference/events.md. */
    void report(Map<String, Object> record) { tell(record); }

    /** Reports the configuration that was committed at a log index, which completes a "reconfigure" request. */
    void members(long index, List<String> names) { tell(Map.of("members", names, "index", index)); }

    private void tell(Map<String, Object> line) { if (VIRTUAL) print(line); }

    private void print(Object line) { output.println(Json.write(line)); }

    private static Map<String, Object> with(Map<String, Object> body, String field, Object value) {
        Map<String, Object> all = new LinkedHashMap<>(body);
        all.put(field, value);
        return all;
    }

    @SuppressWarnings("unchecked")
    private void take(Map<String, Object> line) {
        if (line.get("seed") instanceof Long seed) {
            random = new Random(seed);
            disk = (Map<String, Object>) line.get("disk");
            count = clock; // avoids reusing message IDs from before a restart
        }
        if (!(line.get("body") instanceof Map<?, ?> known)) return;
        Map<String, Object> body = (Map<String, Object>) known;
        String src = (String) line.get("src");
        if ("init".equals(body.get("type"))) {
            id = (String) body.get("node_id");
            ids = (List<String>) body.get("node_ids");
            reply(src, body, Map.of("type", "init_ok"));
        }
        Consumer<Map<String, Object>> then = waiting.remove(body.get("in_reply_to"));
        if (then != null) then.accept(body);
        else handlers.getOrDefault(body.get("type"), (sender, message) -> {}).accept(src, body);
    }

    /** Processes input lines until the input ends. */
    @SuppressWarnings("unchecked")
    void run() throws Exception {
        LinkedBlockingQueue<String> lines = new LinkedBlockingQueue<>();
        Thread reader = new Thread(() -> {
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines().forEach(lines::add);
            System.exit(0);
        });
        reader.setDaemon(true);
        reader.start();
        while (true) {
            Alarm next = alarms.peek();
            tell(Collections.singletonMap("idle", next == null ? null : next.at()));
            boolean waits = !VIRTUAL && next != null;
            String text = waits ? lines.poll(next.at() - System.nanoTime() / 1000, TimeUnit.MICROSECONDS) : lines.take();
            Map<String, Object> line = text == null ? Map.of() : (Map<String, Object>) Json.read(text);
            clock = line.get("now") instanceof Long now ? now : System.nanoTime() / 1000;
            take(line);
            while (!alarms.isEmpty() && alarms.peek().at() <= clock) alarms.poll().action().run();
        }
    }
}
