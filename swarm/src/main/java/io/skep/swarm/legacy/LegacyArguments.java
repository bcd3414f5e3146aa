package io.skep.swarm.legacy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the image of legacy Swarm is told, as docker-machine tells it: {@code manage --tlsverify ... -H tcp://0.0.0.0:3376 --strategy spread
 * --advertise 10.0.0.5:3376 nodes://...}. Source: the provisioner of docker-machine, and the command line of Swarm 1.2.9.
 *
 * @param listen empty for an agent, as {@code strategy} is
 * @param advertise {@code address:port}
 * @param options without their dashes
 * @param unsaid flags that a topology has no word for; those of skep's own making have none
 */
record LegacyArguments(
        LegacyRole part,
        boolean experimental,
        boolean tls,
        String listen,
        String strategy,
        String advertise,
        List<String> options,
        String discovery,
        List<String> unsaid) {

    private static final String EXPERIMENTAL = "--experimental";
    private static final List<String> CERTIFICATES = List.of(
            "--tlsverify",
            "--tlscacert=/etc/docker/ca.pem",
            "--tlscert=/etc/docker/server.pem",
            "--tlskey=/etc/docker/server-key.pem");

    /** Flags that take no value of their own. */
    private static final Set<String> SWITCHES =
            Set.of("replication", "tls", "cors", "api-enable-cors", "refresh-on-node-filter", "debug");

    LegacyArguments {
        options = List.copyOf(options);
        unsaid = List.copyOf(unsaid);
    }

    /** The words, in docker-machine's order. */
    List<String> words() {
        List<String> words = new ArrayList<>();
        if (experimental) {
            words.add(EXPERIMENTAL);
        }
        words.add(part.command());
        if (part == LegacyRole.MANAGER) {
            if (tls) {
                words.addAll(CERTIFICATES);
            }
            words.addAll(List.of("-H", listen, "--strategy", strategy));
        }
        words.addAll(List.of("--advertise", advertise));
        options.forEach(option -> words.add("--" + option));
        // Where the engines are found must be the last word.
        words.add(discovery);
        return words;
    }

    /** The address that it tells, without the port. */
    String address() {
        int colon = advertise.lastIndexOf(':');
        return (colon < 0 ? advertise : advertise.substring(0, colon)).replaceAll("[\\[\\]]", "");
    }

    /** The port that it tells; 0 where there is none. */
    int port() {
        return portOf(advertise);
    }

    /** The port of a manager. */
    int listenPort() {
        return portOf(listen);
    }

    private static int portOf(String text) {
        String port = text.substring(text.lastIndexOf(':') + 1);
        return port.matches("[0-9]{1,5}") ? Integer.parseInt(port) : 0;
    }

    /** What a container is told, be it docker-machine's or somebody's own; empty where it is no part of a legacy swarm. */
    static Optional<LegacyArguments> read(List<String> words) {
        return new Reading(words).read();
    }

    /** One command line from the left to the right. */
    private static final class Reading {
        private final Deque<String> left;
        private final List<String> unsaid = new ArrayList<>();
        private final List<String> options = new ArrayList<>();
        private final List<String> certificates = new ArrayList<>();
        private boolean experimental;
        private String listen = "tcp://127.0.0.1:2375";
        private boolean listens;
        private String strategy = "spread";
        private String advertise = "";
        private String discovery = "";

        private Reading(List<String> words) {
            this.left = new ArrayDeque<>(words);
        }

        private Optional<LegacyArguments> read() {
            while (!left.isEmpty() && left.peek().startsWith("-")) {
                String flag = left.pop();
                if (flag.equals(EXPERIMENTAL)) {
                    experimental = true;
                } else {
                    unsaid.add(flag.equals("--log-level") || flag.equals("-l") ? flag + " " + left.poll() : flag);
                }
            }
            String command = left.isEmpty() ? "" : left.pop();
            for (LegacyRole part : LegacyRole.values()) {
                if (command.equals(part.command())
                        || command.equals(part.command().substring(0, 1))) {
                    return Optional.of(of(part));
                }
            }
            return Optional.empty();
        }

        private LegacyArguments of(LegacyRole part) {
            while (!left.isEmpty()) {
                String word = left.pop();
                if (word.startsWith("-")) {
                    flag(word);
                } else {
                    discovery = word;
                }
            }
            boolean tls = !certificates.isEmpty();
            if (tls && !Set.copyOf(certificates).equals(Set.copyOf(CERTIFICATES))) {
                unsaid.add(String.join(" ", certificates));
            }
            boolean manager = part == LegacyRole.MANAGER;
            return new LegacyArguments(
                    part,
                    experimental,
                    tls,
                    manager ? listen : "",
                    manager ? strategy : "",
                    advertise,
                    options,
                    discovery,
                    unsaid);
        }

        private void flag(String word) {
            String[] sides = word.split("=", 2);
            String name = sides[0].replaceFirst("^--?", "");
            switch (name) {
                case "tlsverify" -> certificates.add(word);
                case "tlscacert", "tlscert", "tlskey" -> certificates.add("--" + name + "=" + value(sides));
                case "H", "host" -> listens(value(sides));
                case "strategy" -> strategy = value(sides);
                case "advertise", "addr" -> advertise = value(sides);
                default -> option(name, sides);
            }
        }

        private void listens(String at) {
            if (listens) {
                unsaid.add("-H " + at);
            } else {
                listen = at;
                listens = true;
            }
        }

        private void option(String name, String[] sides) {
            // The last word is the discovery's.
            boolean followed = left.size() > 1 && !left.peek().startsWith("-");
            if (sides.length == 2) {
                options.add(name + "=" + sides[1]);
            } else {
                options.add(SWITCHES.contains(name) || !followed ? name : name + "=" + left.pop());
            }
        }

        private String value(String[] sides) {
            String next = sides.length == 2 ? sides[1] : left.poll();
            return next == null ? "" : next;
        }
    }
}
