package io.skep.swarm.engineapi;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.BiConsumer;

/** Makes lines of text of what frames bring, each output on its own; a line may come in several frames, cut anywhere. Used by one thread. */
public final class LineAssembler implements MultiplexedStream.Hearing {

    private final Map<MultiplexedStream.Channel, ByteArrayOutputStream> rest = new EnumMap<>(MultiplexedStream.Channel.class);
    private final BiConsumer<MultiplexedStream.Channel, String> lines;

    /** @param lines told of each line as soon as it is whole */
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

    /** Nothing more comes: what no line feed ended is told too. */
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
