package io.skep.drivers.generic.sshconfig;

import io.skep.plans.failure.UserError;
import java.util.ArrayList;
import java.util.List;

/** Takes the words of a line apart as OpenSSH does: quotes of both kinds, a backslash before either or before itself, a comment at the end. */
final class SshConfigTokenizer {

    private final String text;
    private final String place;
    private int at;

    private SshConfigTokenizer(String text, String place) {
        this.text = text;
        this.place = place;
    }

    /** The words; a quote that does not end is a {@link UserError} that names the place. */
    static List<String> of(String text, String place) {
        return new SshConfigTokenizer(text, place).words();
    }

    private List<String> words() {
        List<String> words = new ArrayList<>();
        while (true) {
            while (at < text.length() && space(text.charAt(at))) {
                at++;
            }
            if (at == text.length() || text.charAt(at) == '#') {
                return words;
            }
            words.add(word());
        }
    }

    private String word() {
        StringBuilder word = new StringBuilder();
        char quote = 0;
        while (at < text.length() && (quote != 0 || !space(text.charAt(at)))) {
            char letter = text.charAt(at);
            if (letter == '\\' && at + 1 < text.length() && escaped(text.charAt(at + 1), quote)) {
                word.append(text.charAt(at + 1));
                at++;
            } else if (quote == 0 && (letter == '"' || letter == '\'')) {
                quote = letter;
            } else if (letter == quote && quote != 0) {
                quote = 0;
            } else {
                word.append(letter);
            }
            at++;
        }
        if (quote != 0) {
            throw new UserError(place + ": a quote " + quote + " does not end");
        }
        return word.toString();
    }

    private static boolean escaped(char letter, char quote) {
        return letter == '\\' || letter == '"' || letter == '\'' || (quote == 0 && letter == ' ');
    }

    private static boolean space(char letter) {
        return letter == ' ' || letter == '\t';
    }
}
