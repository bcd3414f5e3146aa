package io.skep.swarm.cluster.legacy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The command line of a legacy Swarm container, in the form that docker-machine uses: {@code manage --tlsverify ... -H
 * tcp://0.0.0.0:3376 --strategy spread --advertise 10.0.0.5:3376 nodes://...}. Source: docker-machine's provisioner and
 * the command line of Swarm 1.2.9.
 *
 * @param listen the manager's listen address; empty for an agent, as is {@code strategy}
 * @param advertise the advertised {@code address:port}
 * @param options additional flags, without their dashes
 * @param unsupportedFlags flags that a topology cannot express; empty for containers that skep created
 */
record LegacyArguments(
        LegacyRole role,
        boolean experimental,
        boolean tls,
        String listen,
        String strategy,
        String advertise,
        List<String> options,
        String discovery,
        List<String> unsupportedFlags) {

    private static final String EXPERIMENTAL = "--experimental";
    private static final List<String> TLS_FLAGS = List.of(
            "--tlsverify",
            "--tlscacert=/etc/docker/ca.pem",
            "--tlscert=/etc/docker/server.pem",
            "--tlskey=/etc/docker/server-key.pem");

    /** The flags that take no value. */
    private static final Set<String> SWITCHES =
            Set.of("replication", "tls", "cors", "api-enable-cors", "refresh-on-node-filter", "debug");

    LegacyArguments {
        options = List.copyOf(options);
        unsupportedFlags = List.copyOf(unsupportedFlags);
    }

    /** Returns the arguments in docker-machine's order. */
    List<String> toArgs() {
        List<String> args = new ArrayList<>();
        if (experimental) {
            args.add(EXPERIMENTAL);
        }
        args.add(role.command());
        if (role == LegacyRole.MANAGER) {
            if (tls) {
                args.addAll(TLS_FLAGS);
            }
            args.addAll(List.of("-H", listen, "--strategy", strategy));
        }
        args.addAll(List.of("--advertise", advertise));
        options.forEach(option -> args.add("--" + option));
        // The discovery URL must be the last argument.
        args.add(discovery);
        return args;
    }

    /** Returns the advertised address without its port. */
    String address() {
        int colon = advertise.lastIndexOf(':');
        return (colon < 0 ? advertise : advertise.substring(0, colon)).replaceAll("[\\[\\]]", "");
    }

    /** Returns the advertised port, or 0 if there is none. */
    int port() {
        return portOf(advertise);
    }

    /** Returns the port on which a manager listens. */
    int listenPort() {
        return portOf(listen);
    }

    private static int portOf(String text) {
        String port = text.substring(text.lastIndexOf(':') + 1);
        return port.matches("[0-9]{1,5}") ? Integer.parseInt(port) : 0;
    }

    /**
     * Parses the command of a container that docker-machine or a user started. Returns empty if it is not a legacy
     * Swarm manager or agent.
     */
    static Optional<LegacyArguments> parse(List<String> args) {
        return new Parser(args).parse();
    }

    /** Parses one command line from left to right. */
    private static final class Parser {
        private final Deque<String> remaining;
        private final List<String> unsupportedFlags = new ArrayList<>();
        private final List<String> options = new ArrayList<>();
        private final List<String> tlsFlags = new ArrayList<>();
        private boolean experimental;
        private String listen = "tcp://127.0.0.1:2375";
        private boolean listenSet;
        private String strategy = "spread";
        private String advertise = "";
        private String discovery = "";

        private Parser(List<String> args) {
            this.remaining = new ArrayDeque<>(args);
        }

        private Optional<LegacyArguments> parse() {
            while (!remaining.isEmpty() && remaining.peek().startsWith("-")) {
                String flag = remaining.pop();
                if (flag.equals(EXPERIMENTAL)) {
                    experimental = true;
                } else {
                    unsupportedFlags.add(
                            flag.equals("--log-level") || flag.equals("-l") ? flag + " " + remaining.poll() : flag);
                }
            }
            String command = remaining.isEmpty() ? "" : remaining.pop();
            for (LegacyRole role : LegacyRole.values()) {
                if (command.equals(role.command())
                        || command.equals(role.command().substring(0, 1))) {
                    return Optional.of(parseSubcommand(role));
                }
            }
            return Optional.empty();
        }

        private LegacyArguments parseSubcommand(LegacyRole role) {
            while (!remaining.isEmpty()) {
                String arg = remaining.pop();
                if (arg.startsWith("-")) {
                    parseFlag(arg);
                } else {
                    discovery = arg;
                }
            }
            boolean tls = !tlsFlags.isEmpty();
            if (tls && !Set.copyOf(tlsFlags).equals(Set.copyOf(TLS_FLAGS))) {
                unsupportedFlags.add(String.join(" ", tlsFlags));
            }
            boolean manager = role == LegacyRole.MANAGER;
            return new LegacyArguments(
                    role,
                    experimental,
                    tls,
                    manager ? listen : "",
                    manager ? strategy : "",
                    advertise,
                    options,
                    discovery,
                    unsupportedFlags);
        }

        private void parseFlag(String arg) {
            String[] nameAndValue = arg.split("=", 2);
            String name = nameAndValue[0].replaceFirst("^--?", "");
            switch (name) {
                case "tlsverify" -> tlsFlags.add(arg);
                case "tlscacert", "tlscert", "tlskey" -> tlsFlags.add("--" + name + "=" + takeValue(nameAndValue));
                case "H", "host" -> setListenAddress(takeValue(nameAndValue));
                case "strategy" -> strategy = takeValue(nameAndValue);
                case "advertise", "addr" -> advertise = takeValue(nameAndValue);
                default -> parseOption(name, nameAndValue);
            }
        }

        private void setListenAddress(String listenAddress) {
            if (listenSet) {
                unsupportedFlags.add("-H " + listenAddress);
            } else {
                listen = listenAddress;
                listenSet = true;
            }
        }

        private void parseOption(String name, String[] nameAndValue) {
            // The last argument is the discovery URL, so it is never a flag's value.
            boolean hasValue = remaining.size() > 1 && !remaining.peek().startsWith("-");
            if (nameAndValue.length == 2) {
                options.add(name + "=" + nameAndValue[1]);
            } else {
                options.add(SWITCHES.contains(name) || !hasValue ? name : name + "=" + remaining.pop());
            }
        }

        private String takeValue(String[] nameAndValue) {
            String next = nameAndValue.length == 2 ? nameAndValue[1] : remaining.poll();
            return next == null ? "" : next;
        }
    }
}
