package io.skep.cli.view;

import io.skep.cli.terminal.JsonWriter;
import io.skep.swarm.legacy.LegacyInfo;
import io.skep.swarm.legacy.LegacyStatus;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts the status of a legacy swarm container to JSON. For a manager, this includes the engine pool that it
 * reports.
 */
final class LegacySwarmJson {

    private LegacySwarmJson() {}

    static Map<String, @Nullable Object> of(LegacyStatus status) {
        return JsonWriter.object()
                .with("host", status.host().toString())
                .with("container", status.container())
                .with("role", status.role().keyword())
                .with("image", status.image())
                .with("running", status.running())
                .with("ours", status.managed())
                .with("discovery", status.discovery())
                .with("strategy", status.strategy().isEmpty() ? null : status.strategy())
                .with("advertise", status.advertise())
                .with("pool", status.info().map(LegacySwarmJson::pool).orElse(null))
                .map();
    }

    private static Map<String, @Nullable Object> pool(LegacyInfo info) {
        JsonWriter.Fields fields =
                JsonWriter.object().with("answers", info.error().isEmpty());
        if (!info.error().isEmpty()) {
            return fields.with("why", info.error()).map();
        }
        return fields.with("role", info.role())
                .with("strategy", info.strategy())
                .with(
                        "engines",
                        info.engines().stream()
                                .map(engine -> JsonWriter.object()
                                        .with("name", engine.name())
                                        .with("address", engine.address())
                                        .with("status", engine.status())
                                        .map())
                                .toList())
                .map();
    }
}
