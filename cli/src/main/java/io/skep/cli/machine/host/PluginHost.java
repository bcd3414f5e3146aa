package io.skep.cli.machine.host;

import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.store.GoJson;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.cli.machine.store.MachineError;
import io.skep.drivers.machine.Plugin;
import io.skep.drivers.machine.Plugin.Login;
import io.skep.drivers.machine.Plugin.Power;
import io.skep.drivers.machine.Plugins;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A driver that is a plugin of Docker Machine: a program {@code docker-machine-driver-NAME}, or one of those within {@code docker-machine}. */
final class PluginHost implements HostDriver {
    private final String name;
    private final MachineInvocation call;
    private final Plugins plugins;

    /** The plugin that was told of a new machine. The same one makes it, as it need not write down all that it learns until then. */
    private Optional<Plugin> told = Optional.empty();

    private Entries options = Entries.NONE;

    PluginHost(String name, MachineInvocation call, Plugins plugins) {
        this.name = name;
        this.call = call;
        this.plugins = plugins;
    }

    @Override
    public String name() {
        return name;
    }

    private PluginMachine of(MachineConfig machine) {
        return new PluginMachine(call, plugins, machine);
    }

    @Override
    public List<MachineFlag> flags() {
        return PluginMachine.answered("", () -> {
            try (Plugin plugin = plugins.start(name, call.err()::println)) {
                return plugin.flags().stream().map(PluginFlags::typed).toList();
            }
        });
    }

    @Override
    public Map<String, @Nullable Object> fields(ParsedArguments typed) {
        String machine = typed.words().getFirst();
        return PluginMachine.answered("Error setting machine configuration from flags provided: ", () -> {
            Plugin plugin = plugins.start(name, line -> call.out().println("(" + machine + ") " + line));
            told = Optional.of(plugin);
            options = PluginFlags.told(
                    typed, call.command().flags(), plugin.flags(), call.around().environment());
            PluginMaking.tell(plugin, machine, call.store().root(), options);
            return GoJson.read(plugin.config());
        });
    }

    @Override
    public void check(MachineConfig machine) {
        try {
            told.orElseThrow().check();
        } catch (RemoteException refused) {
            throw MachineError.notCreated("Error with pre-create check: \"" + refused.getMessage() + "\"");
        }
        new PluginMaking(of(machine)).intend(options);
    }

    @Override
    public void create(MachineInvocation call, MachineConfig machine) throws InterruptedException {
        PluginMachine.answered("Error creating machine: ", () -> {
            new PluginMaking(of(machine)).make(told.orElseThrow());
            return machine;
        });
        close();
        new MachineProvisioner(call, machine).begin();
    }

    /** Ends the plugin that was told of a new machine, not the machine. */
    @Override
    public void close() {
        told.ifPresent(Plugin::close);
        told = Optional.empty();
    }

    @Override
    public void finish(MachineConfig machine) {
        new PluginMaking(of(machine)).finish();
    }

    @Override
    public boolean reached() {
        return true;
    }

    @Override
    public MachineAccess access(MachineConfig machine) {
        return of(machine).ask(plugin -> {
            Login login = plugin.login();
            int engine = URI.create(plugin.url()).getPort();
            return new MachineAccess(
                    login.address(),
                    login.port(),
                    login.user(),
                    login.key(),
                    engine < 0 ? MachineAccess.ENGINE : engine);
        });
    }

    @Override
    public MachineState state(MachineConfig machine) {
        return of(machine).ask(plugin -> MachineState.of(plugin.power()));
    }

    @Override
    public String url(MachineConfig machine) {
        // Each plugin has words of its own for a machine that does not run.
        String url = of(machine).ask(plugin -> plugin.power() == Power.RUNNING ? plugin.url() : "");
        if (url.isEmpty()) {
            throw MachineError.failed("Host is not running");
        }
        return url;
    }

    @Override
    public String address(MachineConfig machine) {
        return of(machine).ask(Plugin::address);
    }

    @Override
    public void start(MachineConfig machine) throws InterruptedException {
        of(machine).ask(plugin -> {
            plugin.start();
            of(machine).await(plugin, Power.RUNNING);
            return machine;
        });
        new StartedEngine(call, machine).await();
    }

    @Override
    public void stop(MachineConfig machine) {
        of(machine).ask(plugin -> {
            plugin.stop();
            of(machine).await(plugin, Power.STOPPED);
            return machine;
        });
    }

    @Override
    public void kill(MachineConfig machine) {
        of(machine).ask(plugin -> {
            plugin.kill();
            of(machine).await(plugin, Power.STOPPED);
            return machine;
        });
    }

    /** One that is stopped is only started. */
    @Override
    public void restart(MachineInvocation call, MachineConfig machine) throws InterruptedException {
        of(machine).ask(plugin -> {
            if (plugin.power() == Power.STOPPED) {
                plugin.start();
            } else {
                plugin.restart();
            }
            of(machine).await(plugin, Power.RUNNING);
            return machine;
        });
        new StartedEngine(call, machine).await();
    }

    @Override
    public void remove(MachineInvocation call, MachineConfig machine) {
        new PluginMaking(of(machine)).remove();
    }
}
