package io.skep.cli.view;

import io.skep.cli.terminal.JsonWriter;
import io.skep.swarm.legacy.LegacyInfo;
import io.skep.swarm.legacy.LegacyStatus;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One container of a legacy swarm, for programs; what its manager says of the pool where it is one. */
final class LegacySwarmJson {

    private LegacySwarmJson() {}

    static Map<String, @Nullable Object> of(LegacyStatus sight) {
        return JsonWriter.object()
                .with("host", sight.host().toString())
                .with("container", sight.container())
                .with("role", sight.part().word())
                .with("image", sight.image())
                .with("running", sight.running())
                .with("ours", sight.ours())
                .with("discovery", sight.discovery())
                .with("strategy", sight.strategy().isEmpty() ? null : sight.strategy())
                .with("advertise", sight.advertise())
                .with("pool", sight.info().map(LegacySwarmJson::pool).orElse(null))
                .map();
    }

    private static Map<String, @Nullable Object> pool(LegacyInfo info) {
        JsonWriter.Fields fields = JsonWriter.object().with("answers", info.trouble().isEmpty());
        if (!info.trouble().isEmpty()) {
            return fields.with("why", info.trouble()).map();
        }
        return fields.with("role", info.role())
                .with("strategy", info.strategy())
                .with(
                        "engines",
                        info.engines().stream()
                                .map(each -> JsonWriter.object()
                                        .with("name", each.name())
                                        .with("address", each.address())
                                        .with("status", each.status())
                                        .map())
                                .toList())
                .map();
    }
}
