package io.skep.cli.machine.host;

import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.cli.machine.store.MachineError;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The driver {@code none}: an engine that somebody else looks after, known by its address. */
final class NoDriver implements HostDriver {
    @Override
    public String name() {
        return "none";
    }

    @Override
    public List<MachineFlag> flags() {
        return List.of(MachineFlag.text("url", "", "URL of host when no driver is selected"));
    }

    @Override
    public Map<String, @Nullable Object> fields(ParsedArguments typed) {
        String url = typed.text("url");
        if (url.isEmpty()) {
            throw MachineError.failed(
                    "Error setting machine configuration from flags provided: --url option is required when no driver is selected");
        }
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("URL", url);
        fields.put("IPAddress", url.replaceFirst("^[a-z]+://", ""));
        return fields;
    }

    @Override
    public void check(MachineConfig machine) {}

    @Override
    public void create(MachineInvocation call, MachineConfig machine) {}

    @Override
    public boolean reached() {
        return false;
    }

    @Override
    public MachineAccess access(MachineConfig machine) {
        throw MachineError.failed("hosts without a driver cannot be reached with SSH");
    }

    @Override
    public MachineState state(MachineConfig machine) {
        return MachineState.RUNNING;
    }

    @Override
    public String url(MachineConfig machine) {
        return machine.text("Driver", "URL");
    }

    @Override
    public String address(MachineConfig machine) {
        return machine.text("Driver", "IPAddress");
    }

    @Override
    public void start(MachineConfig machine) {
        throw MachineError.failed("hosts without a driver cannot be started");
    }

    @Override
    public void stop(MachineConfig machine) {
        throw MachineError.failed("hosts without a driver cannot be stopped");
    }

    @Override
    public void kill(MachineConfig machine) {
        throw MachineError.failed("hosts without a driver cannot be killed");
    }

    @Override
    public void restart(MachineInvocation call, MachineConfig machine) {
        throw MachineError.failed("hosts without a driver cannot be restarted");
    }

    @Override
    public void remove(MachineInvocation call, MachineConfig machine) {}
}
