package io.skep.cli.ui;

import io.skep.cli.context.SkepCommand;
import io.skep.cli.ui.page.FleetPage;
import io.skep.cli.ui.watch.FleetReadings;
import io.skep.cli.ui.watch.FleetWatcher;
import io.skep.plans.core.workspace.Workspace;
import java.time.Instant;
import java.util.Optional;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** Answers the page's queries in JSON. Every string passes through redaction here, whatever its source. Thread-safe. */
public final class FleetApi {

    private final FleetWatcher watcher;
    private final SkepCommand skep;
    private final JsonMapper json;
    private Optional<FleetReadings> rendered = Optional.empty();
    private byte[] document = new byte[0];

    public FleetApi(FleetWatcher watcher, SkepCommand skep) {
        this.watcher = watcher;
        this.skep = skep;
        this.json = JsonMapper.builder()
                .enable(EnumFeature.WRITE_ENUMS_TO_LOWERCASE)
                .addModule(new SimpleModule().addSerializer(String.class, new ValueSerializer<>() {
                    @Override
                    public void serialize(String text, JsonGenerator generator, SerializationContext context) {
                        generator.writeString(skep.context().redactor().redact(text));
                    }
                }))
                .build();
    }

    /** Returns the {@link FleetPage}. It is rendered once for each set of readings, however many pages are open. */
    synchronized byte[] fleet() {
        FleetReadings readings = watcher.poll();
        if (!rendered.equals(Optional.of(readings))) {
            Workspace workspace = skep.workspace();
            String invocation = workspace.isDefault() ? skep.invocation() : skep.invocationIn(workspace.name());
            document = json.writeValueAsBytes(FleetPage.of(readings, workspace.name(), invocation, now()));
            rendered = Optional.of(readings);
        }
        return document;
    }

    /** Returns the time on the clock that dates the readings. */
    Instant now() {
        return skep.context().clock().now();
    }

    /** Returns the latest logs of a service, or empty if there is no such service. */
    Optional<byte[]> logs(String service) {
        return watcher.pollLogs(service).map(json::writeValueAsBytes);
    }

    /** Returns a service's use of resources and its releases, or empty if there is no such service. */
    Optional<byte[]> extras(String service) {
        return watcher.pollExtras(service).map(json::writeValueAsBytes);
    }
}
