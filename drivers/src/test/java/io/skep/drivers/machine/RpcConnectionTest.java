package io.skep.drivers.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Replays a session with a Go plugin that {@code ./dev plugins} recorded. */
class RpcConnectionTest {

    private static byte[] loadRecording(String name) throws IOException {
        try (InputStream file = Objects.requireNonNull(RpcConnectionTest.class.getResourceAsStream(name))) {
            String text = new String(file.readAllBytes(), StandardCharsets.US_ASCII);
            return HexFormat.of().parseHex(text.replaceAll("\\s", ""));
        }
    }

    private static RpcConnection connection(byte[] responses, ByteArrayOutputStream sent) throws IOException {
        return new RpcConnection(() -> {}, new ByteArrayInputStream(responses), sent);
    }

    @Test
    void decodes_the_recorded_responses_and_sends_the_recorded_requests() throws Exception {
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        List<Value> responses = RecordedRpcSession.run(connection(loadRecording(RecordedRpcSession.RECEIVED), sent));

        assertThat(sent.toByteArray()).isEqualTo(loadRecording(RecordedRpcSession.SENT));
        assertThat(responses.getFirst()).isEqualTo(Values.number(1));
        assertThat(((Items) responses.get(1)).items().stream().flatMap(flag -> PluginFlag.of(flag).stream()))
                .containsExactly(
                        new PluginFlag(
                                "folder-root",
                                PluginFlag.FlagType.STRING,
                                List.of("FOLDER_ROOT"),
                                Values.text(""),
                                "where machines are made"),
                        new PluginFlag(
                                "folder-token",
                                PluginFlag.FlagType.STRING,
                                List.of("FOLDER_TOKEN"),
                                Values.text(""),
                                "a secret"),
                        new PluginFlag(
                                "folder-fault",
                                PluginFlag.FlagType.STRING,
                                List.of(""),
                                Values.text("none"),
                                "what goes wrong: refuse, exit, hang"),
                        new PluginFlag(
                                "folder-size", PluginFlag.FlagType.INT, List.of(""), Values.number(512), "a number"),
                        new PluginFlag(
                                "folder-tag",
                                PluginFlag.FlagType.STRING_LIST,
                                List.of(""),
                                Values.texts(List.of("usual")),
                                "some words"),
                        new PluginFlag(
                                "folder-large",
                                PluginFlag.FlagType.BOOL,
                                List.of(""),
                                Values.bool(false),
                                "true or false"));
        assertThat(RunningPlugin.text(responses.get(4)))
                .isEqualTo(
                        "{\"MachineName\":\"alpha\",\"StorePath\":\"\",\"Root\":\"/folders/ä\",\"Token\":\"\","
                                + "\"Fault\":\"none\",\"Size\":-123456789012,\"Tags\":[\"a\",\"\",\"c\"],\"Large\":true,\"ID\":\"\"}");
        assertThat(responses.subList(5, 7))
                .containsExactly(Values.text("folder-token is missing"), Values.number(2222));
    }

    @Test
    void a_truncated_response_fails_the_call() throws Exception {
        byte[] complete = loadRecording(RecordedRpcSession.RECEIVED);
        for (int length = 0; length < complete.length; length++) {
            byte[] truncated = Arrays.copyOf(complete, length);
            assertThatThrownBy(() -> RecordedRpcSession.run(connection(truncated, new ByteArrayOutputStream())))
                    .as("the first %d bytes", length)
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void rejects_a_server_that_is_not_a_plugin() {
        byte[] other = "HTTP/1.1 405 Method Not Allowed\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
        assertThatThrownBy(() -> connection(other, new ByteArrayOutputStream()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("405");
    }
}
