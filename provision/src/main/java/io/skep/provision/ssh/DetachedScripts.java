package io.skep.provision.ssh;

import io.skep.plans.remote.Command;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Generates the shell scripts that run a command exactly once per ID, even across lost connections and client crashes.
 * Each ID has a directory on the host with these entries:
 *
 * <ul>
 * <li>{@code command}, {@code run}: the command and the runner script that wraps it.
 * <li>{@code begun}: a symbolic link to the runner's PID, which the runner creates first. Creating it fails if it
 *   exists, so only one of several runners proceeds.
 * <li>{@code out}: the output so far.
 * <li>{@code rc}: the exit status, which appears only after all output is written.
 * <li>{@code told}: marks that a failure was reported to a caller. The next request runs the command again.
 * </ul>
 *
 * @param id identifies the execution
 */
record DetachedScripts(String id) {

    private static final String ALL = "/var/lib/skep/steps";
    private static final Pattern SAFE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.-]{0,120}");

    DetachedScripts {
        if (!SAFE.matcher(id).matches()) {
            throw new IllegalArgumentException("an ID may contain only letters, digits, dots and dashes: " + id);
        }
    }

    /**
     * Returns an idempotent script that starts the command unless it was already started. It also removes results older
     * than a day.
     */
    String start(Command command) {
        String folder = folder();
        return String.join(
                "\n",
                "set -eu",
                "umask 077",
                "mkdir -p " + folder,
                "find " + ALL + " -mindepth 2 -maxdepth 2 -name rc -mmin +1440 ! -path " + folder
                        + "/rc -exec sh -c 'rm -rf -- \"${1%/rc}\"' sh '{}' ';'",
                "[ ! -e " + folder + "/told ] || mv " + folder + " " + folder + ".told.$$",
                "mkdir -p " + folder,
                "[ -e " + folder + "/rc ] || [ -L " + folder + "/begun ] || {",
                "  printf '%s\\n' " + quoted(command.line()) + " > " + folder + "/command.$$",
                "  mv " + folder + "/command.$$ " + folder + "/command",
                "  printf '%s\\n' " + quoted(runner()) + " > " + folder + "/run.$$",
                "  mv " + folder + "/run.$$ " + folder + "/run",
                "  if [ -d /run/systemd/system ]; then",
                "    systemd-run --quiet --collect --unit=skep-" + id + " sh " + folder + "/run ||",
                "      [ -L " + folder + "/begun ] || systemctl is-active --quiet skep-" + id,
                "  else",
                "    setsid sh " + folder + "/run < /dev/null > /dev/null 2>&1 &",
                "  fi",
                "}");
    }

    /** Returns a script that prints {@code done STATUS}, {@code running PID}, {@code waiting} or {@code broken}. */
    String state() {
        String folder = folder();
        return String.join(
                "\n",
                "finished() { [ -e " + folder + "/rc ] && echo \"done $(cat " + folder + "/rc)\"; }",
                "finished && exit 0",
                "pid=$(readlink " + folder + "/begun) || { echo waiting; exit 0; }",
                "tr '\\0' ' ' 2> /dev/null < \"/proc/$pid/cmdline\" | grep -qF " + folder
                        + "/run && { echo \"running $pid\"; exit 0; }",
                // The command may have finished between the two checks.
                "finished || echo broken");
    }

    /** Returns a script that streams the output from a zero-based byte offset until the process exits. */
    String follow(long from, String process) {
        return "while [ ! -e " + folder() + "/out ] && [ -e /proc/" + quoted(process) + " ]; do sleep 0.05; done\n"
                + "exec tail -c +" + (from + 1) + " -s 0.2 --pid=" + quoted(process) + " -f " + folder() + "/out";
    }

    /** Returns a script that prints the output from a zero-based byte offset. */
    String rest(long from) {
        return "[ ! -e " + folder() + "/out ] || tail -c +" + (from + 1) + " " + folder() + "/out";
    }

    /** Returns a script that marks the command's failure as reported to a caller. */
    String told() {
        return ": > " + folder() + "/told";
    }

    /**
     * Returns a script that moves aside the directory of a command that died without an exit status, so that its ID can
     * be reused.
     */
    String setAside() {
        String aside = folder() + ".broken.$$";
        return "mv " + folder() + " " + aside + " && echo broken > " + aside + "/rc";
    }

    private String runner() {
        String folder = folder();
        return String.join(
                "\n",
                "export LC_ALL=C HOME=/root PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
                LocalEngine.SELECTED,
                "cd /",
                "ln -s \"$$\" " + folder + "/begun || exit 0",
                "sh " + folder + "/command > " + folder + "/out 2>&1 < /dev/null",
                "echo \"$?\" > " + folder + "/rc.new",
                "sync " + folder + "/out " + folder + "/rc.new",
                "mv " + folder + "/rc.new " + folder + "/rc");
    }

    private String folder() {
        return ALL + "/" + id;
    }

    private static String quoted(String word) {
        return Command.quoted(List.of(word));
    }
}
