package io.skep.drivers.generic.inventory;

import io.skep.plans.failure.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The effective variables of one inventory host. Has no side effects. */
record InventoryVariables(Map<String, Inventory.AnsibleVariable> variables) {

    static final String PRIORITY = "ansible_group_priority";

    // If both spellings are set, Ansible prefers the one with "ssh".
    private static final List<String> ADDRESS = List.of("ansible_ssh_host", "ansible_host");
    private static final List<String> USER = List.of("ansible_ssh_user", "ansible_user");
    private static final List<String> PORT = List.of("ansible_ssh_port", "ansible_port");
    private static final List<String> KEY = List.of("ansible_ssh_private_key_file", "ansible_private_key_file");
    private static final String CONNECTION = "ansible_connection";
    private static final Set<String> SSH_PLUGINS = Set.of("ssh", "smart", "paramiko", "paramiko_ssh", "libssh");
    private static final Set<String> SECRET_VARIABLES =
            Set.of("ansible_password", "ansible_ssh_pass", "ansible_become_password", "ansible_become_pass");

    Optional<String> address() {
        return firstValue(ADDRESS);
    }

    Optional<String> user() {
        return firstValue(USER);
    }

    Optional<String> key() {
        return firstValue(KEY);
    }

    Optional<Integer> port() {
        return firstVariable(PORT).map(variable -> {
            int port = variable.value().matches("\\d{1,5}") ? Integer.parseInt(variable.value()) : 0;
            if (port < 1 || port > 65535) {
                throw new UserError(variable.location() + ": \"" + variable.value() + "\" is not a valid port.");
            }
            return port;
        });
    }

    /** Returns why the host cannot be part of a topology, phrased to follow "The host NAME", or empty if it can. */
    Optional<String> exclusionReason() {
        String connection = firstValue(List.of(CONNECTION)).orElse("ssh");
        String plugin = connection.substring(connection.lastIndexOf('.') + 1);
        if (plugin.equals("local")) {
            return Optional.of("is the local machine (ansible_connection = local)");
        }
        if (!SSH_PLUGINS.contains(plugin)) {
            return Optional.of("does not use SSH (ansible_connection = " + connection + ")");
        }
        return firstValue(List.of("ansible_shell_type"))
                .filter(shell -> shell.equals("powershell") || shell.equals("cmd"))
                .map(shell -> "runs Windows (ansible_shell_type = " + shell + ")");
    }

    /** Returns a note for each variable that is ignored. */
    List<String> ignoredVariableNotes() {
        List<String> notes = new ArrayList<>();
        variables.forEach((name, variable) -> {
            if (SECRET_VARIABLES.contains(name)) {
                notes.add(variable.location() + ": " + name
                        + " is a secret and is ignored. Set password or sudo_password ="
                        + " var.NAME in the driver block, using a sensitive variable.");
            } else if (name.matches("ansible_ssh_(common_|extra_)?args")) {
                notes.add(variable.location() + ": the ssh options in " + name
                        + " are ignored. For a bastion, add a jump block or ssh_config to the driver block.");
            } else if (variable.opaque() && isSupported(name)) {
                notes.add(variable.location() + ": " + name + " is encrypted or not plain text and is ignored.");
            } else if (isTemplate(variable)) {
                notes.add(variable.location() + ": " + name + " is an Ansible template and is ignored.");
            } else if (!isSupported(name)) {
                notes.add(variable.location() + ": " + name + " has no equivalent in skep and is ignored.");
            }
        });
        return notes;
    }

    private static boolean isSupported(String name) {
        return ADDRESS.contains(name)
                || USER.contains(name)
                || PORT.contains(name)
                || KEY.contains(name)
                || name.equals(PRIORITY)
                || name.equals(CONNECTION);
    }

    private Optional<String> firstValue(List<String> names) {
        return firstVariable(names).map(Inventory.AnsibleVariable::value);
    }

    private Optional<Inventory.AnsibleVariable> firstVariable(List<String> names) {
        return names.stream()
                .filter(variables::containsKey)
                .map(variables::get)
                .filter(variable -> !isTemplate(variable) && !variable.value().isEmpty())
                .findFirst();
    }

    private static boolean isTemplate(Inventory.AnsibleVariable variable) {
        return variable.value().contains("{{") || variable.value().contains("{%");
    }
}
