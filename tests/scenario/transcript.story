# One case in which everything happens, for tests/scenario/transcript.
config transcript
at Mon 2026-11-02 09:00 Europe/London
anything may happen
answer r-1 customer=c-1 territory=UKI name="Marta Reis" account="Hotel Sol" value=90000 phone="+44 20 7946 0958" email=marta@hotel-sol.example order=A-7731 nps=2 comment="We were charged twice for the March service, and nobody has answered my two mails. It is the second time this year that an invoice is wrong. Please call after five."
print alert-failed to joe
at Wed 09:30
print answer to ben note="saved as a note; did you reach them?"
print waiting-list to ines
at Thu 09:00
ben attempts by phone: voicemail
print answer to ben note="voicemail logged; we'll remind you later"
answer r-1 nps=1
at 11:00
answer r-2 customer=c-1 territory=UKI name="Marta Reis" account="Hotel Sol" value=90000 phone="+44 20 7946 0958" email=marta@hotel-sol.example order=A-7731 nps=0 comment="Now you have sent me a payment reminder as well."
at 13:00
joe notes note="Billing knows about it."
ben appoints due="Fri 10:00"
at 14:00
joe assigns to ana note="Ben is on a course."
at Fri 14:00
ana contacts by phone: spoke
print contacted to joe note="Ana Lima"
ana escalates note="May I offer a month for free?"
joe notes note="Yes."
ana refers to rui note="Refund the second charge" due="Mon 12:00"
ana appoints due="Wed 10:00"
print appointment to ana
at Mon 09:00
ana cancels
customer writes note="When will I have the money back?"
at Wed 14:00
rui keeps
ana writes note="The refund is on its way."
joe assigns to ben
at Wed 2026-11-18 09:00
print how-it-ended to ben
ben closes as recovered
after 5 minutes
ben undoes
ben closes as recovered
at Fri 09:00
customer rejects note="Only half of it has arrived."
at 10:00
ben contacts by phone: spoke
ben closes as recovered
at Mon 12:00
customer confirms
print closed to joe
print too-old to joe
print no-second-call to ben
answer r-3 customer=c-2 territory=UKI name="Earl Finch" phone="+44 20 7946 0011" nps=10 comment="Quick and friendly."
answer r-4 customer=c-3 territory=UKI name="Bea Lund" phone="+44 20 7946 0012" nps=3 comment="Late again." submitted="2026-11-03 09:00"
answer r-5 customer=c-4 territory=UKI name="Omar Aziz" phone="+44 20 7946 0013" nps=4 submitted="2026-11-04 09:00"
answer r-90 customer=c-90 territory=UKI name="Pia Falk" phone="+44 20 7946 0015" comment="The boiler still leaks, please ring me."
1 day passes
answer r-6 customer=c-5 territory=UKI name="Ivo Marks" phone="+44 20 7946 0014" nps=4 submitted="2026-11-05 09:00"
ben contacts 2 by phone: spoke
ben closes 2 as lost cause=delivery note="She has signed with another supplier."
ben undoes 2
ben closes 2 as lost cause=delivery note="She has signed with another supplier."
ben closes 3 as not-a-complaint
every day 30 answers territory=PT unhappy=3
28 days pass
every day 30 answers territory=PT unhappy=16
3 days pass
print link to ben
print test to ben
print handed-on to eva
print operator to joe note="no responses from source relationship for 9 days"
print improvement to rui title="Improvement assigned to you: Check invoices for double charges" note="Due date: 15 Jan 2027. Mark it as done when the change is in place."
