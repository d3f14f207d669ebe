/* The mailbox to which people reply. */
#include "config/loader.h"
#include "config/outbound.h"
#include "text/sink.h"
#include "text/url.h"

/* A folder's name as it stands in a URL: a space is %20. Servers know others than ASCII in an encoding of their own, which
 * is ASCII again. Absent: nothing of that kind. */
static Text folder_parse(Arena *arena, Text path)
{
        const Text folder = url_unescape(arena, path);
        for (size_t i = 0; i < folder.len; i++)
                if (folder.data[i] < ' ' || folder.data[i] > '~')
                        return TEXT_NONE;
        return folder.len > 0 ? folder : TEXT("INBOX");
}

static void server_read(Loader *l, const Setting *imap, InboxAccess *inbox)
{
        const char *fault = url_fault(imap->text, "imap|imaps", true, l->scratch);
        if (fault) {
                setting_error(l, imap, "inbox.imap %s", fault);
                return;
        }
        inbox->imap = arena_text(l->arena, url_origin(imap->text));
        Text path = text_from_offset(imap->text, inbox->imap.len);
        inbox->folder = folder_parse(l->arena, text_starts(path, TEXT("/")) ? text_from_offset(path, 1) : path);
        if (!inbox->folder.data)
                setting_error(l, imap,
                              "the folder in inbox.imap has a non-ASCII character; write "
                              "%%20 for a space, and encode other characters as the server does, as in Entw&APw-rfe");
        if (text_starts(imap->text, TEXT("imap://")) && text_ends(inbox->imap, TEXT(":993")))
                setting_warning(l, imap, "port 993 requires imaps://");
        if (text_starts(imap->text, TEXT("imaps://")) && text_ends(inbox->imap, TEXT(":143")))
                setting_warning(l, imap, "port 143 requires imap://, which uses STARTTLS");
}

/* ".../users/MAILBOX", optionally followed by "/mailFolders/FOLDER". */
static void graph_read(Loader *l, const Setting *group, const Setting *graph, InboxAccess *inbox)
{
        static const char folders[] = "/mailFolders/";
        if (setting_child(group, "imap"))
                setting_error(l, graph, "inbox.graph and inbox.imap cannot be combined; remove one");
        if (!setting_child(group, "oauth"))
                setting_error(l, graph, "inbox.graph requires inbox.oauth, the name of an OAuth client");
        const char *fault = url_fault(graph->text, inbox->allows_plain_http ? "https|http" : "https", true, l->scratch);
        if (fault) {
                setting_error(l, graph, "inbox.graph %s", fault);
                return;
        }
        Text url =
                arena_text(l->arena, (Text){ graph->text.data, graph->text.len - text_ends(graph->text, TEXT("/")) });
        const char *folder = strcasestr(url.data, folders);
        inbox->graph = folder ? arena_text(l->arena, (Text){ url.data, (size_t)(folder - url.data) }) : url;
        inbox->folder = folder ? text_from(folder + strlen(folders)) : TEXT("inbox");
        Text mailbox = folder_parse(l->arena, text_from(strrchr(inbox->graph.data, '/') + 1));
        if (sink_mail_address_is_valid(mailbox) && !memchr(mailbox.data, '+', mailbox.len))
                inbox->address = mailbox;
        else if (!setting_child(group, "address") && !setting_child(group, "user"))
                setting_error(l, graph, "inbox.graph does not end in /users/ADDRESS; correct it, or set inbox.address");
}

enum {
        MAILBOX_BYTES_MAX = 64 - 1 - 32 /* RFC 5321's local part, less "+" and the token */
};

/* Each message asks for replies to an address of its own, loop+...@example.com: the part behind the plus says which case
 * it is about. */
static void address_read(Loader *l, const Setting *group, InboxAccess *inbox)
{
        const Setting *written = setting_get(group, "address"), *user = setting_get(group, "user");
        const Setting *where = written ? written : user;
        if (!where || (!written && setting_child(group, "address")))
                return;
        if (!written && !sink_mail_address_is_valid(user->text))
                setting_error(l, user,
                              "inbox.user %s is not an email address; set inbox.address to the reply address, such as "
                              "loop@example.com",
                              quoted(l, user->text));
        else if (!sink_mail_address_is_valid(where->text))
                setting_error(l, where, "inbox.address %s is not an email address; write name@example.com",
                              quoted(l, where->text));
        else if (memchr(where->text.data, '+', where->text.len))
                setting_error(l, where,
                              "inbox.%s %s must not contain \"+\", because reply addresses use it to identify the "
                              "case (name+...@example.com)",
                              written ? "address" : "user", quoted(l, where->text));
        else if (strcspn(where->text.data, "@") > MAILBOX_BYTES_MAX)
                setting_warning(l, where,
                                "inbox.%s has more than %d characters before the \"@\"; mail servers may reject the "
                                "reply addresses, which are longer still",
                                written ? "address" : "user", MAILBOX_BYTES_MAX);
        inbox->address = where->text;
}

void load_inbox(Loader *l)
{
        const Setting *group = setting_get(l->tree->main, "inbox"), *imap = setting_get(group, "imap");
        const Setting *graph = setting_get(group, "graph");
        InboxAccess *inbox = &l->config->inbox;
        if (!group)
                return;
        *inbox = (InboxAccess){ .user = setting_text(group, "user"),
                                .oauth = loader_oauth(l, group),
                                .allows_private_network = setting_flag(group, "private_network"),
                                .allows_plain_http = setting_flag(group, "plain_http"),
                                .tls = mail_tls_read(group),
                                .ca_file = loader_setting_path(l, group, "ca_file"),
                                .every = setting_span(group, "every"),
                                .deletes = setting_flag(group, "delete") };
        if (imap)
                server_read(l, imap, inbox);
        if (graph)
                graph_read(l, group, graph, inbox);
        if (inbox->oauth && setting_child(group, "password"))
                setting_warning(l, group, "inbox.password is ignored because inbox.oauth is set");
        if (imap && !setting_child(group, "user"))
                setting_error(l, group, "inbox.user is missing; set it to the username for the mail server");
        if (imap && !setting_child(group, "password") && !setting_child(group, "oauth"))
                setting_error(l, group, "inbox.password is missing; set it to the password for the mail server");
        if (!setting_child(group, "graph") && !setting_child(group, "imap") && !setting_child(group, "address"))
                setting_error(l, group,
                              "inbox requires imap for a mailbox, or address if the mail server pipes replies to "
                              "closedloopctl mail");
        address_read(l, group, inbox);
        (void)secret_read(l, group, "password", &inbox->password);
        if (inbox->tls != MAIL_TLS_REQUIRED && !text_starts(inbox->imap, TEXT("imaps://")))
                setting_warning(l, setting_child(group, "tls"),
                                "inbox.tls = \"" TEXT_F "\" may send the password without encryption",
                                TEXT_ARG(setting_text(group, "tls")));
}
