package io.skep.cli.machine.host;

import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.cloud.CloudFlags;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.machine.Plugin.MachineState;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Optional;

/** Maps the {@code none} driver, which registers an engine that is managed elsewhere and known only by its URL. */
final class NoneMapping implements DriverMapping {
    @Override
    public List<MachineFlag> flags() {
        return List.of(MachineFlag.text("url", "", "URL of host when no driver is selected"));
    }

    @Override
    public void configure(MachineConfig machine, ParsedArguments arguments) {
        String url = arguments.text("url");
        if (url.isEmpty()) {
            throw CloudFlags.invalid("--url option is required when no driver is selected");
        }
        machine.put(url, DRIVER_BLOCK, "URL");
        machine.put(url.replaceFirst("^[a-z]+://", ""), DRIVER_BLOCK, "IPAddress");
    }

    @Override
    public Driver driver(MachineConfig machine) {
        return new EngineUrlDriver(machine.text(DRIVER_BLOCK, "URL"), machine.text(DRIVER_BLOCK, "IPAddress"));
    }

    @Override
    public Entries settings(MachineConfig machine) {
        return Entries.NONE;
    }

    @Override
    public boolean hasSsh() {
        return false;
    }

    private record EngineUrlDriver(String url, String ip) implements Driver, StatusReporter {
        @Override
        public String name() {
            return "none";
        }

        @Override
        public Schema settings() {
            return Schema.of();
        }

        @Override
        public Optional<Found> find(Site site, HostTag tag) {
            return Optional.of(create(site, tag));
        }

        @Override
        public Found create(Site site, HostTag tag) {
            return new Found(url, true, Optional.empty(), Optional.empty(), Entries.NONE);
        }

        /** Does nothing, because the engine was only registered and not created. */
        @Override
        public void destroy(Site site, HostTag tag) {}

        @Override
        public MachineState state(Site site, HostTag tag) {
            return MachineState.RUNNING;
        }

        @Override
        public String address(Site site, HostTag tag) {
            return ip;
        }

        @Override
        public String engineUrl(Site site, HostTag tag) {
            return url;
        }

        @Override
        public MachineAccess access(Site site, HostTag tag) throws RemoteException {
            throw new RemoteException("hosts without a driver cannot be reached with SSH", false);
        }
    }
}
