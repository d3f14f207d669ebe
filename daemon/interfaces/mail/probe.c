#include "mail/probe.h"

#include "reader.h"

bool inbox_is_polled(const InboxAccess *inbox)
{
        return inbox->imap.data || inbox->graph.data;
}

bool inbox_probe(const Config *config, Arena *arena, NoticeId *reterr_notice, Text *reterr_detail)
{
        MailReader reader;
        reader_init(&reader, -1);
        reader_configure(&reader, config_ref(config));
        bool works = reader_probe(&reader, arena);
        if (!works) {
                *reterr_notice = mail_fault_notice(reader.session.fault);
                *reterr_detail = arena_text(arena, text_from(reader.session.words));
        }
        reader_clear(&reader);
        return works;
}
