package io.skep.swarm.engineapi;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Assembles frames into lines of text, separately for each channel. A line may be split across frames at any byte. Not
 * thread-safe.
 */
public final class LineAssembler implements MultiplexedStream.Hearing {

    private final Map<MultiplexedStream.Channel, ByteArrayOutputStream> rest = new EnumMap<>(MultiplexedStream.Channel.class);
    private final BiConsumer<MultiplexedStream.Channel, String> lines;

    /**
     * Creates an assembler.
     *
     * @param lines receives each line as soon as it is complete
     */
    public LineAssembler(BiConsumer<MultiplexedStream.Channel, String> lines) {
        this.lines = lines;
        for (MultiplexedStream.Channel channel : MultiplexedStream.Channel.values()) {
            rest.put(channel, new ByteArrayOutputStream());
        }
    }

    @Override
    public void heard(MultiplexedStream.Channel channel, byte[] bytes) {
        ByteArrayOutputStream line = rest(channel);
        for (byte letter : bytes) {
            if (letter == '\n') {
                tell(channel, line);
            } else {
                line.write(letter);
            }
        }
    }

    @Override
    public void cut(MultiplexedStream.Channel channel, byte[] part) {
        heard(channel, part);
    }

    /** Emits any final lines that lack a line feed. Call this when the stream has ended. */
    public void end() {
        rest.forEach((channel, line) -> {
            if (line.size() > 0) {
                tell(channel, line);
            }
        });
    }

    private ByteArrayOutputStream rest(MultiplexedStream.Channel channel) {
        return rest.getOrDefault(channel, new ByteArrayOutputStream());
    }

    private void tell(MultiplexedStream.Channel channel, ByteArrayOutputStream line) {
        String text = line.toString(StandardCharsets.UTF_8);
        line.reset();
        lines.accept(channel, text.endsWith("\r") ? text.substring(0, text.length() - 1) : text);
    }
}
