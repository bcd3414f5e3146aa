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
public final class LineAssembler implements MultiplexedStream.FrameListener {

    private final Map<MultiplexedStream.Channel, ByteArrayOutputStream> buffers =
            new EnumMap<>(MultiplexedStream.Channel.class);
    private final BiConsumer<MultiplexedStream.Channel, String> lines;

    /**
     * Creates an assembler.
     *
     * @param lines receives each line as soon as it is complete
     */
    public LineAssembler(BiConsumer<MultiplexedStream.Channel, String> lines) {
        this.lines = lines;
    }

    @Override
    public void onFrame(MultiplexedStream.Channel channel, byte[] bytes) {
        ByteArrayOutputStream line = buffers.computeIfAbsent(channel, _ -> new ByteArrayOutputStream());
        for (byte nextByte : bytes) {
            if (nextByte == '\n') {
                emit(channel, line);
            } else {
                line.write(nextByte);
            }
        }
    }

    @Override
    public void onTruncatedFrame(MultiplexedStream.Channel channel, byte[] part) {
        onFrame(channel, part);
    }

    /** Emits any final lines that lack a line feed. Call this when the stream has ended. */
    public void finish() {
        buffers.forEach((channel, line) -> {
            if (line.size() > 0) {
                emit(channel, line);
            }
        });
    }

    private void emit(MultiplexedStream.Channel channel, ByteArrayOutputStream line) {
        String text = line.toString(StandardCharsets.UTF_8);
        line.reset();
        lines.accept(channel, text.endsWith("\r") ? text.substring(0, text.length() - 1) : text);
    }
}
