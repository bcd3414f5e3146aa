package io.skep.swarm.engineapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EngineApiTest {

    @Test
    void writes_an_http_request_with_the_engine_api_version() throws Exception {
        ScriptedEngineConnection connection = new ScriptedEngineConnection()
                .withResponses(ScriptedEngineConnection.PING, ScriptedEngineConnection.json(201, "{\"Id\":\"x\"}"));
        EngineApi engine = new EngineApi("a", connection);
        assertThat(engine.post(
                                ApiPath.to("/networks/create"),
                                EngineJson.object().put("Name", "späte"))
                        .path("Id")
                        .asString())
                .isEqualTo("x");
        assertThat(connection.requests())
                .containsExactly(
                        "GET /_ping HTTP/1.1\r\nHost: docker\r\nUser-Agent: skep\r\nAccept: application/json\r\n\r\n",
                        "POST /v1.41/networks/create HTTP/1.1\r\nHost: docker\r\nUser-Agent: skep\r\nAccept: application/json\r\n"
                                + "Content-Type: application/json\r\nContent-Length: 17\r\n\r\n{\"Name\":\"späte\"}");
    }

    @Test
    void negotiates_the_version_once() throws Exception {
        ScriptedEngineConnection connection = new ScriptedEngineConnection()
                .withResponses(
                        ScriptedEngineConnection.PING,
                        ScriptedEngineConnection.json(200, "{}"),
                        ScriptedEngineConnection.json(200, "{}"));
        EngineReader engine = new EngineReader("a", connection);
        engine.get(ApiPath.to("/info"));
        engine.get(ApiPath.to("/info"));
        assertThat(connection.requests()).hasSize(3);
    }

    @Test
    void takes_the_version_from_the_info_response() throws Exception {
        String info = "HTTP/1.1 200 OK\r\nApi-Version: 1.44\r\nContent-Length: 2\r\n\r\n{}";
        ScriptedEngineConnection connection = new ScriptedEngineConnection()
                .withResponses(
                        info, ScriptedEngineConnection.json(200, "{}"), ScriptedEngineConnection.json(200, "{}"));
        EngineReader engine = new EngineReader("a", connection);
        engine.info();
        engine.info();
        new EngineApi("a", connection, engine).post(ApiPath.to("/x"));
        assertThat(connection.requests())
                .extracting(request -> request.lines().findFirst().orElse(""))
                .containsExactly("GET /info HTTP/1.1", "GET /v1.44/info HTTP/1.1", "POST /v1.44/x HTTP/1.1");
    }

    @Test
    void rejects_an_old_engine_when_info_is_the_first_request() {
        ScriptedEngineConnection connection = new ScriptedEngineConnection()
                .withResponses(
                        ScriptedEngineConnection.json(200, "{}").replace("Content-Type", "Api-Version: 1.24\r\nX"));
        assertThatThrownBy(() -> new EngineReader("bravo", connection).info())
                .hasMessageContaining("bravo: the engine supports API 1.24, but skep requires at least 1.40");
    }

    @ParameterizedTest
    @CsvSource({"1.41, 1.41", "1.44, 1.44", "1.51, 1.51", "1.55, 1.55", "1.99, 1.55", "2.0, 1.55"})
    void negotiates_the_older_of_the_two_versions(String engineVersion, String negotiated) {
        assertThat(ApiVersion.parse(engineVersion).negotiated()).hasToString(negotiated);
    }

    @Test
    void only_an_update_uses_a_version_that_is_newer_than_skep() throws Exception {
        ScriptedEngineConnection connection = new ScriptedEngineConnection()
                .withResponses(
                        ScriptedEngineConnection.PING.replace("1.41", "1.99"),
                        ScriptedEngineConnection.json(200, "{\"Version\":{\"Index\":7},\"Spec\":{\"Future\":1}}"),
                        ScriptedEngineConnection.json(200, "{}"),
                        ScriptedEngineConnection.json(200, "{}"));
        EngineApi engine = new EngineApi("a", connection);

        engine.updateService("s", spec -> spec.put("Name", "web"));
        engine.get(ApiPath.to("/x"));

        assertThat(connection.requests())
                .extracting(request -> request.lines().findFirst().orElse(""))
                .endsWith(
                        "GET /v1.99/services/s HTTP/1.1",
                        "POST /v1.99/services/s/update?version=7 HTTP/1.1",
                        "GET /v1.55/x HTTP/1.1");
        assertThat(connection.requests().get(2)).endsWith("{\"Future\":1,\"Name\":\"web\"}");
    }

    @Test
    void starts_a_thread_only_for_a_stream_that_can_block() throws Exception {
        ScriptedEngineConnection blocking = new ScriptedEngineConnection()
                .withResponses(ScriptedEngineConnection.PING, ScriptedEngineConnection.json(200, "{}"));
        ScriptedEngineConnection nonBlocking = new ScriptedEngineConnection()
                .withResponses(ScriptedEngineConnection.PING, ScriptedEngineConnection.json(200, "{}"))
                .nonBlocking();
        new EngineReader("a", blocking).get(ApiPath.to("/x"));
        new EngineReader("a", nonBlocking).get(ApiPath.to("/x"));
        assertThat(blocking.writerThreads()).isNotEmpty().doesNotContain(Thread.currentThread());
        assertThat(nonBlocking.writerThreads()).isNotEmpty().containsOnly(Thread.currentThread());
    }

    @Test
    void rejects_an_old_engine() {
        ScriptedEngineConnection connection =
                new ScriptedEngineConnection().withResponses(ScriptedEngineConnection.PING.replace("1.41", "1.24"));
        assertThatThrownBy(() -> new EngineReader("bravo", connection).get(ApiPath.to("/info")))
                .hasMessageContaining("bravo: the engine supports API 1.24, but skep requires at least 1.40");
    }

    @Test
    void decodes_a_chunked_response() throws Exception {
        ScriptedEngineConnection connection = new ScriptedEngineConnection()
                .withResponses(
                        ScriptedEngineConnection.PING,
                        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n5;x=y\r\n{\"a\":\r\nA\r\n[1,2,3,44]\r\n1\r\n}\r\n0\r\nTrailer: x\r\n\r\n");
        assertThat(EngineJson.write(new EngineReader("a", connection).get(ApiPath.to("/x"))))
                .isEqualTo("{\"a\":[1,2,3,44]}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 200 OK\r\nContent-Length: 50\r\n\r\n{}",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n50\r\n{}",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n{}",
                "HTTP/1.1 200 OK\r\nContent-Length: many\r\n\r\n{}",
                "HTTP/1.1 200 OK\r\nno colon here\r\n\r\n",
                "HTTP/1.1 200",
                "",
                "SSH-2.0-OpenSSH_9.2\r\n\r\n",
            })
    void treats_a_malformed_response_as_retryable(String response) {
        ScriptedEngineConnection connection =
                new ScriptedEngineConnection().withResponses(ScriptedEngineConnection.PING, response);
        assertThatThrownBy(() -> new EngineReader("bravo", connection).get(ApiPath.to("/info")))
                .isInstanceOfSatisfying(
                        RemoteException.class,
                        error -> assertThat(error.retryable()).isTrue())
                .hasMessageContaining("bravo: Engine API request GET /v1.41/info failed");
    }

    @Test
    void rejects_oversized_headers() {
        ScriptedEngineConnection connection =
                new ScriptedEngineConnection().withResponses("HTTP/1.1 200 OK\r\nX: " + "y".repeat(70_000));
        assertThatThrownBy(() -> new EngineReader("a", connection).get(ApiPath.to("/info")))
                .hasMessageContaining("Maximum line length limit exceeded");
    }

    @Test
    void an_error_names_the_host_and_quotes_the_engine() {
        ScriptedEngineConnection connection = new ScriptedEngineConnection()
                .withResponses(
                        ScriptedEngineConnection.PING,
                        ScriptedEngineConnection.json(400, "{\"message\":\"invalid mount config\"}"));
        assertThatThrownBy(() ->
                        new EngineApi("bravo", connection).post(ApiPath.to("/services/create"), EngineJson.object()))
                .isInstanceOfSatisfying(EngineError.class, error -> {
                    assertThat(error.status()).isEqualTo(400);
                    assertThat(error.retryable()).isFalse();
                })
                .hasMessage("bravo: invalid mount config (POST /v1.41/services/create returned 400)");
    }

    @Test
    void treats_a_missing_leader_as_retryable() {
        ScriptedEngineConnection connection = new ScriptedEngineConnection()
                .withResponses(
                        ScriptedEngineConnection.PING,
                        ScriptedEngineConnection.json(
                                500,
                                "{\"message\":\"rpc error: code = Unknown desc = The swarm does not have a leader.\"}"));
        assertThatThrownBy(() -> new EngineReader("a", connection).get(ApiPath.to("/nodes")))
                .isInstanceOfSatisfying(
                        EngineError.class,
                        error -> assertThat(error.retryable()).isTrue());
    }

    @Test
    void tolerates_404_on_find_and_delete() throws Exception {
        ScriptedEngineConnection connection = new ScriptedEngineConnection()
                .withResponses(
                        ScriptedEngineConnection.PING,
                        ScriptedEngineConnection.json(404, "{\"message\":\"no such node\"}"),
                        ScriptedEngineConnection.json(404, "{\"message\":\"no\"}"));
        EngineApi engine = new EngineApi("a", connection);
        assertThat(engine.find(ApiPath.to("/nodes", "x"))).isEmpty();
        engine.delete(ApiPath.to("/nodes", "x"));
    }

    @Test
    void retries_an_update_that_is_out_of_sequence() throws Exception {
        ScriptedEngineConnection connection = new ScriptedEngineConnection()
                .withResponses(
                        ScriptedEngineConnection.PING,
                        ScriptedEngineConnection.json(
                                200, "{\"Version\":{\"Index\":7},\"Spec\":{\"Unknown\":[1],\"Role\":\"worker\"}}"),
                        ScriptedEngineConnection.json(
                                500, "{\"message\":\"rpc error: code = Unknown desc = update out of sequence\"}"),
                        ScriptedEngineConnection.json(
                                200, "{\"Version\":{\"Index\":9},\"Spec\":{\"Unknown\":[2],\"Role\":\"worker\"}}"),
                        ScriptedEngineConnection.json(200, ""));
        boolean written = new EngineApi("a", connection)
                .updateSpec(
                        ApiPath.to("/nodes", "n"),
                        ApiPath.to("/nodes", "n", "update"),
                        spec -> spec.put("Role", "manager"));
        assertThat(written).isTrue();
        assertThat(connection.requests().get(2)).contains("update?version=7", "{\"Unknown\":[1],\"Role\":\"manager\"}");
        assertThat(connection.requests().get(4)).contains("update?version=9", "{\"Unknown\":[2],\"Role\":\"manager\"}");
    }

    @Test
    void a_listed_node_may_go_before_its_read_or_its_write() throws Exception {
        String node = ScriptedEngineConnection.json(200, "{\"ID\":\"n\",\"Version\":{\"Index\":7},\"Spec\":{}}");
        String gone = ScriptedEngineConnection.json(404, "{\"message\":\"node n not found\"}");
        String failed = ScriptedEngineConnection.json(500, "{\"message\":\"no\"}");

        assertThat(renameListedNode(ScriptedEngineConnection.PING, gone)).isFalse();
        assertThat(renameListedNode(ScriptedEngineConnection.PING, node, failed, gone))
                .isFalse();
        assertThatThrownBy(() -> renameListedNode(ScriptedEngineConnection.PING, node, failed, node))
                .isInstanceOf(EngineError.class);
    }

    private static boolean renameListedNode(String... responses) throws Exception {
        return new EngineApi("a", new ScriptedEngineConnection().withResponses(responses))
                .updateNodeIfPresent("n", spec -> spec.put("Name", "other"));
    }

    @Test
    void a_patch_that_changes_nothing_sends_nothing() throws Exception {
        ScriptedEngineConnection connection = new ScriptedEngineConnection()
                .withResponses(
                        ScriptedEngineConnection.PING,
                        ScriptedEngineConnection.json(200, "{\"Version\":{\"Index\":7},\"Spec\":{\"Replicas\":3}}"));
        boolean written = new EngineApi("a", connection)
                .updateSpec(ApiPath.to("/x"), ApiPath.to("/x/update"), spec -> spec.put("Replicas", 3L));
        assertThat(written).isFalse();
        assertThat(connection.requests()).hasSize(2);
    }

    @Test
    void stops_following_a_stream_when_the_handler_returns_false() throws Exception {
        String events = "{\"n\":1}\n{\"n\":2}\n{\"n\":3}\n";
        ScriptedEngineConnection connection = new ScriptedEngineConnection()
                .withResponses(
                        ScriptedEngineConnection.PING,
                        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n" + Integer.toHexString(events.length())
                                + "\r\n" + events + "\r\n0\r\n\r\n");
        List<Integer> received = new ArrayList<>();
        EngineReader reader = new EngineReader("a", connection);
        reader.follow(
                new ApiRequest("GET", reader.withVersionPrefix(ApiPath.to("/events")), ""),
                Duration.ofSeconds(5),
                event -> {
                    received.add(event.path("n").asInt());
                    return received.size() < 2;
                });
        assertThat(received).containsExactly(1, 2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 200 OK\r\nApi-Version: 1.41\r\n",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n50\r\n{}\n",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n3\r\n{}\n\r\n",
            })
    void a_pull_whose_response_is_cut_off_fails(String response) {
        ScriptedEngineConnection connection =
                new ScriptedEngineConnection().withResponses(ScriptedEngineConnection.PING, response);
        assertThatThrownBy(() -> new EngineApi("a", connection).pull("web:1", RegistryAuth.NONE))
                .hasMessageContaining("closed the connection before the response was complete");
    }

    @Test
    void an_archive_that_fails_is_not_sent_as_complete() {
        ScriptedEngineConnection connection = new ScriptedEngineConnection()
                .withResponses(ScriptedEngineConnection.PING, ScriptedEngineConnection.json(200, "{}"));
        RequestBody failing = out -> {
            try (out) {
                out.write(new byte[100_000]);
                throw new IOException("the disk failed");
            }
        };

        assertThatThrownBy(() -> new EngineApi("a", connection).load(failing)).hasMessageContaining("the disk failed");
        assertThat(connection.requests().getLast()).contains("186a0\r\n").doesNotEndWith("0\r\n\r\n");
    }

    @Test
    void does_not_quote_a_response_that_is_not_http() {
        ScriptedEngineConnection connection = new ScriptedEngineConnection().withResponses("SWMTKN-1-secret\r\n\r\n");
        assertThatThrownBy(() -> new EngineReader("a", connection).version())
                .hasMessage("a: Engine API request GET /_ping failed: not an HTTP message");
    }

    @Test
    void times_out_when_the_engine_never_responds() {
        ScriptedEngineConnection connection = new ScriptedEngineConnection()
                .withResponses(ScriptedEngineConnection.PING)
                .withHangingResponse();
        EngineReader engine = new EngineReader("bravo", connection);
        assertThatThrownBy(() -> engine.follow(
                        new ApiRequest("GET", engine.withVersionPrefix(ApiPath.to("/events")), ""),
                        Duration.ofMillis(50),
                        _ -> true))
                .hasMessageContaining("bravo: the engine did not respond to GET /v1.41/events within");
    }

    @Test
    void url_encodes_path_segments_and_filters() {
        assertThat(ApiPath.to("/services", "a b/c").with("x", "1&2")).hasToString("/services/a%20b%2Fc?x=1%262");
        assertThat(ApiPath.to("/tasks").withFilters(Map.of("node", List.of("n1"))))
                .hasToString("/tasks?filters=%7B%22node%22%3A%5B%22n1%22%5D%7D");
    }

    @Test
    void does_not_quote_invalid_json_in_errors() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EngineJson.parse("SWMTKN-1-secret"))
                .withMessage("not a JSON document");
        ScriptedEngineConnection connection = new ScriptedEngineConnection()
                .withResponses(ScriptedEngineConnection.PING, ScriptedEngineConnection.json(200, "SWMTKN-1-secret"));
        assertThatThrownBy(() -> new EngineReader("a", connection).get(ApiPath.to("/swarm")))
                .hasMessage("a: the engine's response to GET /v1.41/swarm is not JSON");
    }

    @Test
    void reports_a_refused_connection() {
        assertThatThrownBy(() -> new EngineReader("a", new ScriptedEngineConnection()).get(ApiPath.to("/info")))
                .hasMessage("a: connection refused");
    }

    @Test
    void keeps_a_stream_open_only_if_its_response_was_complete() throws Exception {
        String empty = ScriptedEngineConnection.json(200, "{}");
        ScriptedEngineConnection connection = new ScriptedEngineConnection()
                .withResponses(
                        ScriptedEngineConnection.PING,
                        ScriptedEngineConnection.json(404, "{\"message\":\"no such node\"}"),
                        empty.replace("Content-Type", "Connection: close\r\nContent-Type"),
                        empty.substring(0, empty.length() - 1));
        EngineReader engine = new EngineReader("a", connection);

        assertThat(engine.find(ApiPath.to("/nodes/x"))).isEmpty();
        engine.get(ApiPath.to("/swarm"));
        assertThatThrownBy(() -> engine.get(ApiPath.to("/swarm"))).isInstanceOf(RemoteException.class);

        assertThat(connection.endings()).containsExactly("released", "released", "closed", "closed");
    }

    @Test
    void repeats_a_read_but_not_a_write_when_an_idle_stream_turns_out_closed() throws Exception {
        String empty = ScriptedEngineConnection.json(200, "{}");
        ScriptedEngineConnection connection = new ScriptedEngineConnection()
                .reused()
                .withResponses(ScriptedEngineConnection.PING, "", empty, "", empty);
        EngineApi engine = new EngineApi("a", connection);

        assertThat(engine.get(ApiPath.to("/swarm"))).isEmpty();
        assertThatThrownBy(() -> engine.post(ApiPath.to("/x"))).isInstanceOf(RemoteException.class);

        assertThat(connection.requests()).hasSize(4);
    }
}
